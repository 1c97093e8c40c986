import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Proposed, Variant } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { currentMembers } from '../../etcd/analysis/cluster.ts';
import { findReplaceable } from '../../etcd/analysis/replaceable.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { stopAndReplace, type MemberFacts } from '../../etcd/steps/member-steps.ts';
import { layerOf } from '../../host/analysis/machine.ts';
import { firstSentence } from '../../host/causes/explain-file.ts';
import { explainLog, type LogReason } from '../../logs/explain.ts';
import { findStartFailure } from '../../logs/start-failure.ts';
import { manual, type ManualStep, type Step } from '../../model/action.ts';
import type { Impact } from '../../model/cause.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { FileError } from '../../model/derived-facts.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { findStoppedComponents, type StoppedComponent } from '../analysis/stopped-components.ts';
import { aboutNode, nodeSymptoms } from '../analysis/node-symptoms.ts';
import { flagAnchor } from '../analysis/problem.ts';

const manifestRefused = (): Variant => ({
	id: 'config/manifest-refused',
	title: t('Component fails because of an error in its manifest'),
});
const etcdExits = (): Variant => ({ id: 'kubernetes/etcd-exits', title: t('etcd does not run on a node') });
const componentExits = (): Variant => ({ id: 'kubernetes/component-exits', title: t('Control plane component exits') });

type Found = Proposed<ManualStep>;
type EtcdFacts = MemberFacts & Partial<Facts>;

/** A component of the control plane does not run on a node, and its manifest or the end of its log shows why. */
export default manualCause({
	id: 'kubernetes/component-exits',
	title: 'Control plane component exits',
	variants: () => [manifestRefused(), etcdExits(), componentExits()],
	needs: ['now'],
	uses: ['pods', 'podLogs', 'statuses', 'memberLists', 'metrics', 'manifests', 'hosts', 'fileErrors'],
	explains: nodeSymptoms,
	explainsAny: true,
	*find(given, findings) {
		const facts = { statuses: [], memberLists: [], ...given };
		for (const stopped of findStoppedComponents(facts)) {
			const { component, node, member, lines, errors } = stopped;
			const { reasons } = explainLog(lines, component, member ?? t('{0} on {1}', component, node));
			const failure = findStartFailure({ reasons, errors });
			if (failure?.kind === 'file') {
				yield explainByFile(stopped, failure.error, facts, findings);
			} else if (failure) {
				yield explainByLog(stopped, failure.reason, facts, findings);
			}
		}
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
		variant: manifestRefused(),
		because:
			error.refusedBy === 'peers'
				? t('a certificate of {0} on {1} has expired or is not valid yet', component, node)
				: t('{0} on {1} does not start: {2}', component, node, firstSentence(message)),
		evidence: [...new Set(own.map(each => each.message))],
		action: withVote([manual(remedy)], stopped, facts),
		impact: impactOf(stopped, facts),
		layer: layerOf(stopped),
		...(anchor && { anchor }),
		location,
		explains: [...new Set(own), ...findings.filter(finding => followsFromFile(finding, stopped))],
	};
}

function explainByLog(
	stopped: StoppedComponent,
	reason: LogReason,
	facts: EtcdFacts,
	findings: readonly Finding[],
): Found {
	const { component, node, pod, member } = stopped;
	const symptoms = findings.filter(({ check }) => nodeSymptoms.includes(check));
	const evidence = [t('Log of {0}: {1}', pod, wholeMessage(reason.line))];
	const found = { because: reason.because, evidence, impact: impactOf(stopped, facts) };
	if (member !== undefined) {
		return {
			...found,
			variant: etcdExits(),
			action: replacement(reason, member, facts) ?? withVote(reason.steps.map(asManual), stopped, facts),
			anchor: { kind: 'flag', component, flags: ['data-dir'], member },
			explains: symptoms.filter(finding => aboutNode(finding, node)),
		};
	}
	return {
		...found,
		action: [
			...reason.steps.map(step => asManual({ host: node, ...step })),
			diagnoseHosts(t('If it still exits, check its node.'), [node]),
		],
		layer: reason.layer,
		anchor: reason.flag === undefined ? flagAnchor(component) : flagAnchor(component, reason.flag),
		explains: symptoms.filter(({ subject }) => subject.kind === 'object' && subject.name === pod),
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
	const stopped = isEtcd ? ['etcd', 'kube-apiserver'] : [component];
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

function replacement({ needsReplacement }: LogReason, name: string, facts: EtcdFacts): ManualStep[] | undefined {
	const listed = needsReplacement ? findReplaceable(name, facts) : undefined;
	return listed && stopAndReplace(listed, facts).map(asManual);
}

/** The last step brings a member of etcd back. Without quorum, the vote of an empty member can decide an election. */
function withVote(steps: readonly ManualStep[], { member }: StoppedComponent, facts: EtcdFacts): ManualStep[] {
	const last = steps.at(-1);
	if (member === undefined || !last) {
		return [...steps];
	}
	const listed = currentMembers(facts).find(({ name }) => name === member);
	const warning =
		stateOf(facts)?.reads === 'fail'
			? t(
					'Do not restore a snapshot yet, and start no member with an empty data directory: its vote can lose acknowledged writes.',
				)
			: undefined;
	const members = listed && [listedMember(listed)];
	return steps.with(-1, { ...last, members, effect: 'restores', warning: last.warning ?? warning });
}

/** Only a log or a file shows this cause, so a person decides on each step. */
function asManual(step: Step): ManualStep {
	return { ...step, kind: 'manual' };
}
