import { t } from '../../base/localize.ts';
import type { Cause } from '../../engine/cause.ts';
import { commandOf, type CommandWriter } from '../../engine/commands.ts';
import type { Check } from '../../engine/check.ts';
import { longTimeout, respondingVoters } from '../../etcd/steps/steps.ts';
import type { StepMember } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Problem } from '../../model/finding.ts';
import type { StatefulSetEtcd, StatefulSetMember } from '../../model/kubernetes.ts';
import { sameUrl } from '../../model/members.ts';

/** A cause of etcd without a place in files, which a StatefulSet does not have. */
export function causeInSet(cause: Cause): Cause {
	return {
		...cause,
		*find(...input) {
			for (const { anchor: _anchor, ...found } of cause.find(...input)) {
				yield found;
			}
		},
	};
}

function memberIn(
	{ members }: StatefulSetEtcd,
	{ endpoint, name }: Partial<StepMember>,
): StatefulSetMember | undefined {
	return (
		members.find(each => each.name === name) ?? members.find(({ clientUrl }) => sameUrl(clientUrl, endpoint ?? ''))
	);
}

/** Runs etcdctl in the pod of the member. `user` is asked for the password. */
export function writerInSet(
	writer: CommandWriter,
	set: StatefulSetEtcd,
	{ memberLists = [] }: Partial<Facts>,
	user: string | undefined,
): CommandWriter {
	const listed = memberLists.flatMap(reply => ('answer' in reply ? reply.answer.members : []));
	return {
		kubectl: writer.kubectl,
		quorum: () => undefined,
		etcdctl({ args, endpoints: [endpoint = ''] = [], output }) {
			const name = listed.find(({ clientUrls }) => clientUrls[0] === endpoint)?.name ?? '';
			const member = memberIn(set, { endpoint }) ?? memberIn(set, { name }) ?? set.members[0];
			const { pod = '', container = '', etcdctl = [], folder = '' } = member ?? {};
			const words = ['kubectl', ...(writer.kubectl?.flags ?? []), `--namespace=${set.namespace}`, 'exec'];
			words.push(...(user === undefined ? [] : ['--stdin', '--tty']), pod, `--container=${container}`, '--');
			words.push(...etcdctl, ...(user === undefined ? [] : [`--user=${user}`]));
			return { command: commandOf([...words, ...args, ...(output === undefined ? [] : [`${folder}/${output}`])]) };
		},
	};
}

/** Charts serve the pod network without TLS by default. That is unsafe, but no fault of a sound installation. */
const chartDefaults = ['etcd/plain-http', 'etcd/client-auth-off'];

/** A check of etcd without places in files, and with remedies that work in a StatefulSet. */
export function checkInSet(check: Check, facts: Partial<Facts>, writer: CommandWriter): Check {
	const defragment = (): string => {
		const commands = respondingVoters({ statuses: facts.statuses ?? [] }).map(({ endpoint }) => {
			const call = { program: 'etcdctl', args: [longTimeout, 'defrag'], endpoints: [endpoint] } as const;
			return `\`${writer.etcdctl(call, false).command}\``;
		});
		return t(
			'Defragment one member at a time, in this order, and only while all are healthy: {0}.',
			commands.join(', '),
		);
	};
	const problemInSet = ({ anchor: _anchor, proposal: _proposal, ...problem }: Problem): Problem => {
		const { severity = check.severity } = problem;
		return {
			...problem,
			severity: severity === 'error' && chartDefaults.includes(check.id) ? 'warning' : severity,
			...(check.id === 'etcd/database-fragmented' && { remedy: defragment() }),
		};
	};
	return {
		...check,
		*run(...input) {
			for (const outcome of check.run(...input)) {
				yield outcome && 'message' in outcome ? problemInSet(outcome) : outcome;
			}
		},
	};
}
