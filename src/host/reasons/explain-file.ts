import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { FileError } from '../../model/derived-facts.ts';
import { hostFileName, type HostComponent } from '../../model/host.ts';
import { filesOf, type Machine } from '../analysis/machine.ts';
import { byHand, startAgain } from '../analysis/steps.ts';
import { fileRefused, type Reason } from './explanation.ts';

/** Those of `all` that are in the files of a component, with the paths that its log would name. */
export function findErrorsOf(one: HostComponent, machine: Machine, all: readonly FileError[]): FileError[] {
	return filesOf(one, machine.state).flatMap(({ path }) =>
		all
			.filter(({ finding }) => finding.location?.file === hostFileName(machine, path))
			.map(each => ({ ...each, path })),
	);
}

export function explainFile(
	{ finding, path = '', key }: FileError,
	logged: string | undefined,
	one: HostComponent,
	machine: Machine,
): Reason {
	const { check, message, remedy, location } = finding;
	const line = location?.line ?? 0;
	const sentence = firstSentence(message);
	const detail = key === undefined || sentence.includes(key) ? sentence : t('{0}: {1}', key, sentence);
	const format = check === 'config/yaml-invalid' ? 'YAML' : check === 'config/containerd-toml-invalid' && 'TOML';
	return {
		...fileRefused(),
		key: [check, key, path],
		...(one.supervisor === 'static-pod' && { layer: 'setup' }),
		because: format
			? t('line {0} of {1} is not valid {2}', line, path, format)
			: t('line {0} of {1} has an error: {2}', line, path, detail),
		evidence: [message, ...(logged === undefined ? [] : [wholeMessage(logged)])],
		location,
		steps: [byHand(machine, remedy), ...startAgain(one, machine)],
	};
}

/** Without its end mark, to stand after a colon. */
export function firstSentence(message: string): string {
	return message.replace(/(?:[.?!](?: .*)?|[。？！].*)$/s, '');
}
