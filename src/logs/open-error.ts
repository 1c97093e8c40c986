import { t } from '../base/localize.ts';
import { withoutSecretsIn } from '../base/secrets.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { nameOfLog } from './log-name.ts';

/** An error that nothing explains, and where it stands. */
export interface OpenError {
	readonly file: string;
	readonly line: number;
	/** Missing if it is not to be quoted. */
	readonly text?: string | undefined;
	readonly program?: string | undefined;
}

/** It is a part of the first line of a report. */
const maxLength = 200;

/** What has failed, and the last two links, which say why. */
export function shortenError(text: string): string {
	const links = text.split(': ');
	const subject = links.find(link => link.includes(' '));
	const isLong = text.length > maxLength && subject !== undefined && links.indexOf(subject) < links.length - 3;
	return wholeMessage(isLong ? [subject, '…', ...links.slice(-2)].join(': ') : text, maxLength);
}

export function describeOpenError({ file, line, text, program }: OpenError): string {
	if (text === undefined) {
		return t('{0}:{1}: this output can show a fault, but no check explains it.', nameOfLog(file), line);
	}
	const place = `${nameOfLog(file)}:${line}`;
	const error = shortenError(withoutSecretsIn(text.trim()));
	return program === undefined
		? t('{0} shows: {1}', place, error)
		: t('At {0}, {1} reports: {2}', place, program, error);
}
