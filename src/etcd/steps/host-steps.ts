import { hostOf as hostOfUrl } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { manual, onHost, type ManualStep, type StepMember } from '../../model/action.ts';
import type { HostReply } from '../../model/host.ts';
import { hostOf, readLog } from './steps.ts';

/** Reads the nodes over ssh. Without their names, the user sets them. */
export function diagnoseHosts(text: string, hosts: readonly string[] = []): ManualStep {
	// A cluster can report any name, and one with a dash would be an option.
	const names = hosts.filter(name => /^[\w:]/.test(name));
	return names.length > 0
		? manual(text, { calls: [onHost('quorum', 'diagnose', '--ssh', ...names)] })
		: manual(`${text} ${t('Set NODES to the addresses of the control plane nodes, separated by commas.')}`, {
				calls: [onHost('quorum', 'diagnose', '--ssh', { variable: 'NODES' })],
			});
}

/** The step that shows why a member is down. If its host was read already, only the log remains. */
export function findReason(member: StepMember, hosts: readonly HostReply[] = [], isStopped = true): ManualStep {
	const address = hostOfUrl(member.endpoint);
	const isRemote = hostOf(member) === URL.parse(member.endpoint)?.hostname;
	const isRead = hosts.some(host => 'state' in host && (!isRemote || host.state.addresses.includes(address)));
	const text = isStopped
		? t('Find out why {0} stopped, and fix that. Otherwise, it can stop again.', member.name)
		: t('Find out whether {0} runs. If it does, fix the network or the firewall, and skip the start.', member.name);
	if (isRead) {
		return readLog(member, isStopped ? t('The end of the log shows why {0} stopped.', member.name) : text);
	}
	return isRemote
		? { ...diagnoseHosts(text, [address]), members: [member] }
		: manual(text, { members: [member], host: hostOf(member), calls: [onHost('quorum', 'diagnose', '--local')] });
}

/** The last step without quorum, for members that cannot be started again. */
export function recoverIfGone(): ManualStep {
	const text = t(
		'Only if members are gone for good, so that quorum cannot return: list the hosts of all members in hosts.json, as in `{0}`. This command changes nothing, and shows the ways to recover.',
		'[{"host": "HOST-1"}, {"host": "HOST-2"}]',
	);
	return manual(text, { calls: [onHost('quorum', 'recover', 'assess', '--hosts', 'hosts.json')] });
}
