import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import type { CommandWriter } from '../engine/commands.ts';
import type { Finding } from '../model/finding.ts';

/** A saved text can have any name, and one with a backtick would end its command. */
const plainName = /^\w[\w.-]*$/;

type Command = readonly [template: string, words: readonly string[] | false];

/**
 * Fills in the placeholders of a remedy that stand for the subject of its finding. A command that removes or replaces a member keeps
 * its own: the member that reports a fault need not be the one that has it.
 */
export function nameSubject(
	remedy: string,
	{ subject, pods }: Pick<Finding, 'subject' | 'pods'>,
	{ flags, host }: CommandWriter['kubectl'] = { flags: [] },
): string {
	if (subject.kind === 'member' && plainName.test(subject.name ?? '')) {
		return remedy.replace(/(`quorum (?:member promote|defrag)) NAME/, `$1 ${subject.name}`);
	}
	if (subject.kind !== 'object') {
		return remedy;
	}
	const { kindName, name, namespace = '' } = subject;
	const pod = kindName === 'Pod' ? name : (pods?.[0] ?? '');
	const rollsOut = ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kindName);
	const reading: Command[] = [['describe pod POD --namespace NAMESPACE', ['describe', 'pod', pod]]];
	const changing: Command[] = [
		['uncordon NODE', kindName === 'Node' && ['uncordon', name]],
		['certificate approve NAME', kindName === 'CertificateSigningRequest' && ['certificate', 'approve', name]],
		[
			'rollout undo KIND/NAME -n NAMESPACE',
			rollsOut && namespace !== '' && ['rollout', 'undo', kindName.toLowerCase(), name],
		],
	];
	// Without flags, as for a bundle, a pasted command would change whichever cluster is the current one.
	const commands = new Map(flags.length > 0 ? [...reading, ...changing] : reading);
	const scope = namespace === '' ? [] : [namespace];
	const named = remedy.replace(/(?<=`)kubectl ([^`]+)/g, (command, args: string) => {
		const words = commands.get(args);
		return words && [...words, ...scope].every(word => plainName.test(word))
			? shellCommand(['kubectl', ...flags, ...scope.map(each => `--namespace=${each}`), ...words])
			: command;
	});
	return named === remedy || host === undefined ? named : t('On {0}: {1}', host, named);
}
