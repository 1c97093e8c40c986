import { hostOf as hostOfUrl, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { manual, type ManualStep, type Step, type StepMember } from '../../model/action.ts';
import { diagnoseCall } from '../../procedures/diagnose-node.ts';
import { formatHostsFile, recover } from '../../procedures/recover.ts';
import { unknownInstallation } from '../../procedures/installation.ts';
import { hostOf, names } from './steps.ts';

/** The hosts of a step of `diagnoseHosts`; undefined for any other step. */
export function findDiagnosedHosts({ calls: [call] = [] }: Step): string[] | undefined {
	const [program, command, option, ...hosts] = call?.program === 'host' ? call.args : [];
	const isDiagnosis = program === 'quorum' && command === 'diagnose' && (option === '--ssh' || option === '--local');
	return isDiagnosis ? hosts.filter(word => typeof word === 'string') : undefined;
}

/**
 * Reads these hosts; by default, those of the control plane. A cause need not know which hosts the run has read: the writer of
 * commands fills in the hosts, and leaves those out.
 */
export function diagnoseHosts(text: string, hosts: readonly string[] = []): ManualStep {
	return manual(text, { calls: [diagnoseCall(hosts)] });
}

/** Reads the hosts of these members, with their logs, and tests the connections between them. */
export function diagnoseMembers(text: string, members: readonly StepMember[]): ManualStep {
	const remote = members.filter(({ endpoint }) => !isLoopback(endpoint)).map(({ endpoint }) => hostOfUrl(endpoint));
	const [first] = members;
	return { ...diagnoseHosts(text, remote), members, ...(first && remote.length === 0 && { host: hostOf(first) }) };
}

/** The step that shows why members are down. */
export function findWhyDown(members: readonly StepMember[], isStopped = true): ManualStep {
	const text = isStopped
		? t('Find out why {0} stopped, and fix that first.', names(members))
		: t(
				'Find out whether etcd is running on {0}. If it is, fix the network or the firewall, and skip the start.',
				names(members),
			);
	return diagnoseMembers(text, members);
}

/** The last step without quorum, for members that cannot be started again. */
export function recoverIfGone(endpoints: readonly string[] = []): ManualStep {
	const text = t(
		'Only if members are gone for good, so that quorum cannot return: list the hosts of all members in hosts.json, as in `{0}`. This command changes nothing, and shows the ways to recover.',
		formatHostsFile(endpoints),
	);
	const lead = t('Do this only if members are gone for good, so that quorum cannot return.');
	return manual(text, { calls: recover(unknownInstallation)[0]?.calls, intent: { to: 'recover', lead } });
}
