import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { onHost, type Call, type Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';

/** Keeps a step from asking for `quorum diagnose --ssh` with a host that this diagnosis could not read. */
export function withoutFailedHosts(step: Step, facts: Partial<Facts>): Step {
	const [call, ...others] = step.calls ?? [];
	const failed = failedNames(facts);
	const asked = call && others.length === 0 ? hostsRead(call) : [];
	const unread = asked.filter(name => failed.has(name));
	if (unread.length === 0) {
		return step;
	}
	const rest = asked.filter(name => !failed.has(name));
	const advice = t(
		'SSH to {0} has just failed. Check power and network, and run `quorum diagnose --local` at the console.',
		allNamesOf(unread),
	);
	const calls = rest.length > 0 ? [onHost('quorum', 'diagnose', '--ssh', ...rest)] : [];
	return { ...step, text: `${step.text} ${advice}`, calls };
}

function hostsRead({ program, args }: Call): string[] {
	const isDiagnosis = program === 'host' && args[0] === 'quorum' && args[1] === 'diagnose' && args[2] === '--ssh';
	return isDiagnosis ? args.slice(3).filter(word => typeof word === 'string') : [];
}

/** The user can name a host by its name or its address, and the member list has both. */
function failedNames({ hosts = [], memberLists = [], statuses = [] }: Partial<Facts>): Set<string> {
	const given = hosts.flatMap(host =>
		'failure' in host ? [host.name, (host.destination ?? host.name).replace(/^.*@/, '')] : [],
	);
	const members = [
		...answersOf(memberLists)
			.flatMap(({ answer }) => answer.members)
			.map(({ name, clientUrls, peerUrls }) => [name, ...[...clientUrls, ...peerUrls].map(hostOf)]),
		...statuses.map(({ memberName = '', endpoint }) => [memberName, hostOf(endpoint)]),
	];
	return new Set([...given, ...members.filter(names => names.some(name => given.includes(name))).flat()]);
}
