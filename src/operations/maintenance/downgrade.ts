import { ExpectedError } from '../../base/errors.ts';
import { compareVersions, parseVersion } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import { assertQuorum, leaderOf, liveMembers, type ClusterState } from '../cluster-state.ts';
import { etcdctl } from '../etcdctl.ts';
import type { Plan, Step } from '../plan.ts';
import { callMs, healthy, clusterCondition, planFor } from './parts.ts';

/** A member of etcd 3.4 crashes on this call, and again at every start, because the call is in its log. */
const since = { major: 3, minor: 5, patch: 0 };

export function validateDowngradePlan(state: ClusterState, target: string): Plan {
	const endpoint = demandKnown(state);
	const version = /^\d+\.\d+/.exec(target)?.[0];
	if (version === undefined) {
		throw new ExpectedError(t('"{0}" is not a version. Use a version such as 3.5.', target));
	}
	return planFor(state, 'downgrade-validate', {
		title: t('Check whether a downgrade to {0} is allowed', version),
		notes: [
			t('Nothing is changed. The check uses the API call that also starts a downgrade, so it requires approval.'),
		],
		steps: [
			{
				id: 'downgrade-validate',
				title: t('Check whether a downgrade to {0} is allowed', version),
				action: { kind: 'etcd', endpoint, call: { name: 'downgrade-validate', version } },
				command: etcdctl(state, endpoint, 'downgrade', 'validate', version),
				canRepeat: true,
				timeoutMs: callMs,
			},
		],
		losses: [],
	});
}

export function cancelDowngradePlan(state: ClusterState): Plan {
	const endpoint = demandKnown(state);
	const target = liveMembers(state).find(({ status }) => status.downgradeTarget !== undefined)?.status.downgradeTarget;
	if (target === undefined) {
		throw new ExpectedError(t('No downgrade is in progress.'));
	}
	const isOver = clusterCondition(state, { name: 'no-downgrade' });
	const step: Step = {
		id: 'downgrade-cancel',
		title: t('Cancel the downgrade to {0}', target),
		action: { kind: 'etcd', endpoint, call: { name: 'downgrade-cancel' } },
		command: etcdctl(state, endpoint, 'downgrade', 'cancel'),
		doneWhen: isOver,
		precheck: healthy(state),
		postcheck: isOver,
		undo: etcdctl(state, endpoint, 'downgrade', 'enable', target.split('.', 2).join('.')),
		canRepeat: true,
		timeoutMs: callMs,
	};
	return planFor(state, 'downgrade-cancel', {
		title: step.title,
		notes: [t('Members that already run the older version must be upgraded again.')],
		steps: [step],
		losses: [],
	});
}

function demandKnown(state: ClusterState): string {
	assertQuorum(state);
	const version = parseVersion(state.version ?? '');
	if (!version || compareVersions(version, since) < 0) {
		throw new ExpectedError(
			t(
				'Downgrades require a cluster version of 3.5 or later. The version of this cluster is {0}.',
				state.version ?? t('unknown'),
			),
		);
	}
	return leaderOf(state)?.endpoint ?? '';
}
