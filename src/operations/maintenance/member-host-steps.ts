import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { dataDirWords } from '../../etcd/steps/member-folders.ts';
import type { Installation } from '../../procedures/installation.ts';
import { start, stop } from '../../procedures/restart.ts';
import { nameOrId, type ClusterState, type MemberState } from '../cluster-state.ts';
import type { Step } from '../plan.ts';
import { installationIn, instructionsOf, targetOf } from './by-installation.ts';
import { callMs, clusterCondition } from './parts.ts';

/** Minimum progress for promotion. Source: etcd, `readyPercentThreshold`. */
export const readyRatio = 0.9;
/** Allows for a large database and a slow network. */
const catchUpMs = 1_800_000;

export function moveDataAsideStep(state: ClusterState, member: MemberState): Step {
	const installation = installationIn(state);
	const stopping =
		installation.kind === 'statefulSet'
			? [
					t(
						'Its data is in the volume of its pod. If the chart or operator replaces members, use that instead. Otherwise, keep etcd in this pod from running.',
					),
				]
			: instructionsOf(stop(installation, targetOf(state, member)));
	const isStopped =
		installation.kind === 'unit'
			? `! ${shellCommand(['systemctl', 'is-active', '--quiet', installation.unit])} &&`
			: 'test ! -e /etc/kubernetes/manifests/etcd.yaml &&';
	const { address: host } = targetOf(state, member);
	return {
		id: 'empty',
		title: t('Stop the old member and move its data aside'),
		action: {
			kind: 'manual',
			...(host !== undefined && installation.kind !== 'statefulSet' && { host }),
			instructions: [
				...stopping,
				t('In its data directory, move the member folder aside. Do not delete it.') +
					dataDirWords(nameOrId(member), undefined).hint,
				t('If the host is lost, skip this step.'),
			],
		},
		// A member that is started without its data can form a new, empty cluster. etcd locks its database while it runs.
		command: [
			...(installation.kind === 'statefulSet' ? [] : [isStopped]),
			'flock -n "${DATA_DIR:?}/member/snap/db" mv "$DATA_DIR/member" "$DATA_DIR/member-$(date -u +%Y%m%dT%H%M%SZ)" ||',
			shellCommand(['echo', t('Not moved. Stop etcd first, and check the path of its data directory.')]),
		].join('\n'),
		undo: t('etcd no longer uses this folder. You can move it back to its original path.'),
		canRepeat: true,
		timeoutMs: callMs,
	};
}

export function startStep(state: ClusterState, name: string, peerUrl: string, others: readonly MemberState[]): Step {
	const initial = [
		...others.flatMap(each => each.peerUrls.map(url => `${nameOrId(each)}=${url}`)),
		`${name}=${peerUrl}`,
	].join(',');
	const flags = [
		`--name=${name}`,
		`--initial-advertise-peer-urls=${peerUrl}`,
		`--initial-cluster=${initial}`,
		'--initial-cluster-state=existing',
	];
	const installation = installationIn(state);
	const hasStarted = clusterCondition(state, { name: 'caught-up', member: { peerUrl }, ratio: 0 });
	return {
		id: 'start',
		title: t('Start {0}', name),
		action: {
			kind: 'manual',
			instructions: [
				t(
					'On the host of {0}, make sure that the certificates exist. If the data directory has content, move it aside.',
					name,
				),
				t('Set {0} and the other flags as on the other members. Then start etcd.', shellCommand(flags)),
				...startInstructions(installation, name),
			],
		},
		// The shell refuses the command without the flags that only the user knows.
		command:
			installation.kind === 'unit' || installation.kind === 'statefulSet'
				? ''
				: `${shellCommand(['etcd', ...flags])} \${OTHER_FLAGS:?${t('set it to the flags for the data directory, the listen and client URLs, and TLS')}}`,
		doneWhen: hasStarted,
		postcheck: clusterCondition(state, { name: 'caught-up', member: { peerUrl }, ratio: readyRatio }),
		undo: t('Stop this learner, then run `quorum member remove ID`.'),
		canRepeat: true,
		timeoutMs: catchUpMs,
	};
}

/**
 * etcd promotes a learner that had caught up once, also if its disk hangs now. Through an API server, Quorum may not reach the
 * learner, and then only the user can see that it works.
 */
export function checkLearnerSteps(state: ClusterState, name: string, peerUrl: string): Step[] {
	if (!state.isThroughApiServer) {
		return [];
	}
	return [
		{
			id: 'check-learner',
			title: t('Check that {0} applies new entries', name),
			action: {
				kind: 'manual',
				instructions: [
					t('Quorum cannot read the progress of {0}. If it hangs, promoting it can cost the quorum.', name),
					t(
						'On its node, run `etcdctl endpoint status --write-out=table` twice with its client URL and certificates. Continue only if RAFT APPLIED INDEX grows.',
					),
				],
			},
			command: '',
			doneWhen: clusterCondition(state, { name: 'caught-up', member: { peerUrl }, ratio: readyRatio, isRead: true }),
			canRepeat: true,
			timeoutMs: callMs,
		},
	];
}

/** The other installations add their members by themselves. */
function startInstructions(installation: Installation, name: string): string[] {
	switch (installation.kind) {
		case 'unit':
			return instructionsOf(start(installation, { component: 'etcd', name }));
		case 'statefulSet':
			return [
				t(
					'Its host is a pod of the StatefulSet {0}. Only this pod needs these flags, and it starts when the StatefulSet has enough replicas. If its chart or operator adds members, use that instead of this plan.',
					installation.set.name,
				),
			];
		default:
			return [
				t(
					'With kubeadm, add the flags to the manifest, then move it into /etc/kubernetes/manifests from a folder on the same file system.',
				),
			];
	}
}
