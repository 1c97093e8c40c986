import { t } from '../../base/localize.ts';
import type { Cause } from '../../engine/cause.ts';
import { commandOf, type CommandWriter } from '../../engine/commands.ts';
import type { Check } from '../../engine/check.ts';
import { longTimeout, respondingVoters } from '../../etcd/steps/steps.ts';
import {
	applicablePart,
	editStep,
	logStep,
	noPlanText,
	volumeWarning,
} from '../../kubernetes/analysis/etcd/stateful-set-advice.ts';
import { manual, type Step, type StepMember } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Problem } from '../../model/finding.ts';
import type { StatefulSetEtcd, StatefulSetMember } from '../../model/kubernetes.ts';
import { sameUrl } from '../../model/members.ts';
import { variableOfFlag } from '../../model/flags.ts';
import { describeRemedy, hasOneVoter } from '../../engine/remedy.ts';
import { installationOf } from '../../procedures/find-installation.ts';

/** A cause of etcd whose action has only steps that work in a StatefulSet. */
export function causeInSet(cause: Cause, set: StatefulSetEtcd): Cause {
	return {
		...cause,
		*find(facts, findings, ...context) {
			for (const { anchor: _anchor, action, verify, ...found } of cause.find(facts, findings, ...context)) {
				const proof = verify === undefined ? undefined : (applicablePart(verify) ?? t('Read the logs of the pods.'));
				yield { ...found, ...(proof !== undefined && { verify: proof }), action: stepsInSet(action, set) };
			}
		},
	};
}

/** Plans become their single commands. An action that needs a host or changes the members ends before its first step. */
function stepsInSet(action: readonly Step[], set: StatefulSetEtcd): Step[] {
	const steps = action.flatMap(step => step.byHand ?? [step]).map(({ repair: _repair, ...step }): Step => step);
	const isRecovery = ({ kind, calls = [] }: Step): boolean =>
		kind === 'stop' ||
		calls.some(({ program, args }) => program === 'host' || program === 'quorum' || args.includes('member'));
	if (!steps.some(isRecovery)) {
		return steps.map(step => stepInSet(step, set));
	}
	const members = steps.flatMap(step => step.members ?? []);
	const member = members.map(each => memberIn(set, each)).find(each => each !== undefined);
	// The members stay, because the engine reads from them which faults this action covers.
	const restored = steps.flatMap(step => (step.effect === 'restores' ? (step.members ?? []) : []));
	const last = manual(noPlanText(), { members: restored, effect: 'restores' });
	return member ? [logStep(set, member.pod, member.container), last] : [last];
}

function stepInSet(step: Step, set: StatefulSetEtcd): Step {
	const { setFlags = [], removeFlags = [], kind, calls = [], warning } = step;
	const warnings = (...more: readonly (string | undefined)[]) =>
		[warning, ...more].filter(Boolean).join(' ') || undefined;
	if (setFlags.length + removeFlags.length > 0) {
		const changes = [
			...setFlags.map(flag => t('Set `{0}`, or its variable {1}.', flag, variableOf(flag))),
			...removeFlags.map(flag => t('Remove `{0}` and its variable {1}.', flag, variableOf(flag))),
		];
		const edit = editStep(set, changes.join(' '));
		return { ...step, ...edit, warning: warnings(edit.warning) };
	}
	const text = applicablePart(step.text) ?? noPlanText();
	if (kind === 'restart' || kind === 'start') {
		return { ...step, kind: 'manual', text, warning: warnings(volumeWarning(set.members)) };
	}
	const space = calls.some(({ output }) => output !== undefined)
		? t('The file is written in the pod, and needs as much free space as the database.')
		: undefined;
	return { ...step, text, warning: warnings(space) };
}

function variableOf(flag: string): string {
	return variableOfFlag(flag.replace(/^-+|=.*/gs, ''));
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
		const { severity = check.severity, remedy = describeRemedy(check, installationOf(facts), hasOneVoter(facts)) } =
			problem;
		return {
			...problem,
			severity: severity === 'error' && chartDefaults.includes(check.id) ? 'warning' : severity,
			remedy: check.id === 'etcd/database-fragmented' ? defragment() : (applicablePart(remedy) ?? noPlanText()),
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
