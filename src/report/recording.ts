import type { Collected } from '../engine/collect.ts';
import { ExpectedError } from '../base/errors.ts';
import { factShapes } from '../model/facts-shape.ts';
import { withoutSecrets } from '../engine/redact.ts';
import { withoutSecretsIn } from '../base/secrets.ts';
import { flag, isObject, moment, object, recordShape, text, type Shape } from '../base/shapes.ts';
import { t } from '../base/localize.ts';

/** Format version. Others are rejected, because their facts can have another meaning. */
export const recordingFormat = 1;

/** The facts of a run without its verdicts, so that newer checks can judge it again. */
export interface Recording extends Pick<Collected, 'facts' | 'gaps'> {
	readonly format: typeof recordingFormat;
	/** Version of the program that made the recording. */
	readonly quorum: string;
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	readonly connection: { readonly name: string; readonly skipVerify: boolean };
}

/** Creates a recording without secrets. */
export function recordingOf(
	collected: Collected,
	about: { readonly quorum: string; readonly takenAt: number; readonly name: string; readonly skipVerify: boolean },
): Recording {
	const { quorum, takenAt, name, skipVerify } = about;
	return {
		format: recordingFormat,
		quorum,
		takenAt,
		connection: { name: withoutSecretsIn(name), skipVerify },
		...withoutSecrets(collected),
	};
}

export function printRecording(recording: Recording): string {
	return `${JSON.stringify(recording)}\n`;
}

/** Parses and validates a recording. Throws `ExpectedError` with the reason. */
export function parseRecording(source: string): Recording {
	const value = parseJson(source);
	if (!isObject(value) || value['format'] === undefined) {
		throw new ExpectedError(t('This is not a recording: it has no format number.'));
	}
	if (value['format'] !== recordingFormat) {
		throw new ExpectedError(
			t(
				'This recording has format {0}. This version of Quorum reads format {1}.',
				String(value['format']).slice(0, 20),
				recordingFormat,
			),
		);
	}
	const problem = recordingShape(value, '');
	if (problem !== undefined) {
		throw new ExpectedError(t('This recording is damaged: "{0}" is missing or has the wrong type.', problem));
	}
	// Safe because `recordingShape` validated every field.
	const { facts, ...rest } = value as unknown as Recording;
	// Facts of a newer version are not validated and not used.
	const known = Object.entries(facts).filter(([name]) => name in factShapes);
	return { ...rest, facts: Object.fromEntries(known) };
}

function parseJson(source: string): unknown {
	try {
		return JSON.parse(source);
	} catch {
		throw new ExpectedError(
			/^\s*\{/.test(source)
				? t('This recording is truncated or damaged: it is not valid JSON.')
				: t('This is not a recording: it is not JSON.'),
		);
	}
}

const connection = object<Recording['connection']>({ name: text, skipVerify: flag });

const factsShape: Shape = (value, path) => {
	if (!isObject(value)) {
		return path;
	}
	for (const [name, shape] of Object.entries(factShapes)) {
		const problem = value[name] === undefined ? undefined : shape(value[name], `${path}.${name}`);
		if (problem !== undefined) {
			return problem;
		}
	}
	return undefined;
};

const recordingShape = object<Recording>({
	format: (value, path) => (value === recordingFormat ? undefined : path),
	quorum: text,
	takenAt: moment,
	connection,
	facts: factsShape,
	gaps: recordShape(text),
});
