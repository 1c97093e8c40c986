import { t } from '../../base/localize.ts';
import type { Proposed, Variant } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { currentMembers } from '../../etcd/analysis/cluster.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import type { MemberFacts } from '../../etcd/steps/member-steps.ts';
import { replaceMember } from '../../etcd/steps/replace-member.ts';
import { explainRun } from '../../host/analysis/last-log.ts';
import { layerOf } from '../../host/analysis/machine.ts';
import { firstSentence } from '../../host/reasons/explain-file.ts';
import { proposeReason } from '../../host/reasons/propose-reason.ts';
import type { LogReason } from '../../logs/explain.ts';
import { nameFault } from '../../logs/fault-names.ts';
import { findStartFailure } from '../../logs/start-failure.ts';
import { manual, type ManualStep, type Step } from '../../model/action.ts';
import type { Impact } from '../../model/cause.ts';
import type { CheckId } from '../../model/check-ids.ts';
import { listLocalDependents } from '../../model/dependencies/programs.ts';
import type { FileError } from '../../model/derived-facts.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { findStoppedComponents, type StoppedComponent } from '../../kubernetes/analysis/stopped-components.ts';
import { aboutNode, explainsAlarm, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { findIdlePods, quoteEnd } from '../../kubernetes/analysis/workloads/idle-pods.ts';
import { findRunningFlag, proposeForPods, type PodFailure } from '../../kubernetes/steps/control-plane-pods.ts';
import { installationOf } from '../../procedures/find-installation.ts';

const manifestRefused = (): Variant => ({
	id: 'config/manifest-refused',
	title: t('Error in the static pod manifest'),
});
const etcdExits = (): Variant => ({ id: 'kubernetes/etcd-exits', title: t('etcd is not working') });
const componentExits = (): Variant => ({
	id: 'kubernetes/component-exits',
	title: t('Control plane component keeps exiting'),
});
const componentIdle = (): Variant => ({
	id: 'kubernetes/component-idle',
	title: t('Running, but not working'),
});

type Found = Proposed<ManualStep>;
type EtcdFacts = MemberFacts & Partial<Facts>;

/** A component of the control plane does not run, keeps ending or does no work, and its manifest, its log or an event shows why. */
export default manualCause({
	id: 'kubernetes/component-exits',
	title: 'Control plane component keeps exiting',
	variants: () => [manifestRefused(), etcdExits(), componentExits(), componentIdle()],
	needs: ['now'],
	uses: [
		'pods',
		'podLogs',
		'systemLogs',
		'statuses',
		'memberLists',
		'metrics',
		'manifests',
		'hosts',
		'fileErrors',
		'leases',
		'kubeEvents',
		'apiServerHealth',
	],
	acceptsPartial: true,
	explains: nodeSymptoms,
	explainsAny: true,
	*find(given, findings) {
		const facts = { statuses: [], memberLists: [], ...given };
		const failures: PodFailure[] = [];
		for (const stopped of findStoppedComponents(facts)) {
			const { component, member, lines, errors } = stopped;
			const log = explainRun(lines, component, member);
			const { reasons } = log;
			const failure = findStartFailure({ reasons, errors });
			if (failure?.kind === 'file') {
				const variant = { ...manifestRefused(), fault: failure.logged && nameFault(failure.logged)?.fault };
				yield { ...explainByFile(stopped, failure.error, facts, findings), variant };
			} else if (failure && member !== undefined) {
				yield explainMember(stopped, member, failure.reason, facts, findings);
			} else if (member === undefined) {
				const reason = failure?.reason ?? quoteEnd(component, log);
				failures.push(...(reason ? [{ ...stopped, reason, variant: componentExits() }] : []));
			}
		}
		const idle = findIdlePods(facts, findings).filter(({ pod }) => failures.every(each => each.pod !== pod));
		yield* proposeForPods([...failures, ...idle.map(each => ({ ...each, variant: componentIdle() }))], facts, findings);
	},
});

function explainByFile(
	stopped: StoppedComponent,
	error: FileError,
	facts: EtcdFacts,
	findings: readonly Finding[],
): Found {
	const { component, node, errors } = stopped;
	const { message, remedy, anchor, location } = error.finding;
	const own = [error, ...errors.filter(({ refusedBy }) => refusedBy !== undefined)].map(({ finding }) => finding);
	return {
		about: t('{0} on {1}', component, node),
		breaks: [{ program: component, node }],
		because:
			error.refusedBy === 'peers'
				? t('a certificate of {0} on {1} has expired or is not valid yet', component, node)
				: t('{0} on {1} cannot start: {2}', component, node, firstSentence(message)),
		evidence: [...new Set(own.map(each => each.message))],
		action: withVote([manual(remedy)], stopped, facts),
		impact: impactOf(stopped, facts),
		layer: layerOf(stopped),
		...(anchor && { anchor }),
		location,
		explains: [...new Set(own), ...findings.filter(finding => followsFromFile(finding, stopped))],
	};
}

function explainMember(
	stopped: StoppedComponent,
	member: string,
	reason: LogReason,
	facts: EtcdFacts,
	findings: readonly Finding[],
): Found {
	const { component, node, pod } = stopped;
	const { name, steps, ...proposed } = proposeReason(reason, {
		installation: installationOf(facts),
		pod,
		cure: advice => withVote(advice, stopped, facts),
		replace: advice => replaceMember({ name: member, advice, wasHostRead: false }, facts)?.map(asManual),
	});
	return {
		...proposed,
		variant: { ...etcdExits(), ...name },
		about: t('{0} on {1}', component, node),
		breaks: [{ program: component, node }],
		impact: impactOf(stopped, facts),
		action: steps,
		anchor: {
			kind: 'flag',
			component,
			flags: [reason.flag ?? 'data-dir'],
			member,
			...findRunningFlag(pod, reason, facts),
		},
		explains: findings.filter(finding => nodeSymptoms.includes(finding.check) && aboutNode(finding, node)),
		// Each member logs an alarm, and no kubelet can renew its lease meanwhile.
		...(reason.target === 'etcd' && { followsFrom: explainsAlarm }),
	};
}

function impactOf({ member }: StoppedComponent, facts: EtcdFacts): Impact {
	return member !== undefined && stateOf(facts)?.reads === 'fail' ? 'outage' : 'redundancy';
}

/** These fail if the API server of one node is missing, which needs the etcd of its node. */
const ofApiServer: readonly CheckId[] = [
	'kubernetes/api-endpoints-differ',
	'kubernetes/api-server-loses-etcd',
	'kubernetes/api-server-missing',
	'kubernetes/api-server-not-ready',
];

function followsFromFile(finding: Finding, { component, node, endpoints }: StoppedComponent): boolean {
	const { check, subject } = finding;
	const isEtcd = component === 'etcd';
	const stopped = listLocalDependents(component);
	if (subject.kind === 'object' && subject.kindName === 'Pod') {
		const isSymptom = nodeSymptoms.includes(check) || check === 'kubernetes/static-pod-file-differs';
		return isSymptom && stopped.some(each => subject.name === `${each}-${node}`);
	}
	const isOwn = aboutNode(finding, node) || (subject.kind === 'member' && endpoints.includes(subject.endpoint));
	if (check.startsWith('etcd/')) {
		return isEtcd && isOwn && nodeSymptoms.includes(check);
	}
	const isMissing = check === 'kubernetes/control-plane-pod-missing';
	return isOwn && (isMissing || (stopped.includes('kube-apiserver') && ofApiServer.includes(check)));
}

/** The last step brings a member of etcd back. Without quorum, the vote of an empty member can decide an election. */
function withVote(steps: readonly ManualStep[], { member }: StoppedComponent, facts: EtcdFacts): ManualStep[] {
	const last = steps.at(-1);
	if (member === undefined || !last) {
		return [...steps];
	}
	const listed = currentMembers(facts).find(({ name }) => name === member);
	const state = stateOf(facts);
	const warning =
		state && state.reads !== 'work'
			? t(
					'Do not restore a snapshot yet. Do not start any member with an empty data directory: its vote can lose acknowledged writes.',
				)
			: undefined;
	const members = listed && [listedMember(listed)];
	return steps.with(-1, { ...last, members, effect: 'restores', warning: last.warning ?? warning });
}

/** Only a log or a file shows this cause, so a person decides on each step. */
function asManual(step: Step): ManualStep {
	return { ...step, kind: 'manual' };
}
