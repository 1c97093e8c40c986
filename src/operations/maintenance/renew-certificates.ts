import { t } from '../../base/localize.ts';
import { renewCertificates, renewsByRestart } from '../../procedures/renew-certificates.ts';
import { isLive, memberNamed, nameOrId, type ClusterState } from '../cluster-state.ts';
import type { EtcdCondition, Plan } from '../plan.ts';
import { installationIn, instructionsOf, targetOf } from './by-installation.ts';
import { beforeInterruption, healthy, needsEveryVoter, planFor, settleMs } from './parts.ts';

/** The user renews the certificates, because that needs the key of the CA. Throws `ExpectedError` for an unknown member. */
export function renewCertificatesPlan(state: ClusterState, member: string): Plan {
	const target = memberNamed(state, member);
	const name = nameOrId(target);
	const title = t('Renew the certificates of {0}', name);
	const installation = installationIn(state);
	const steps = renewCertificates(installation, targetOf(state, target));
	const isRestart = renewsByRestart(installation);
	// On the others, a program renews the certificates and keeps the old ones.
	const isByHand = installation.kind === 'unit' || installation.kind === 'unknown';
	const instructions = [
		...(isByHand ? [t('On the host of {0}, copy the certificates and their keys to a safe place.', name)] : []),
		...instructionsOf(steps),
	];
	// With an expired certificate, it is not among the members that responded.
	const isHealthy = {
		...healthy(state),
		...(target.endpoint && !target.isLearner && { endpoints: [target.endpoint] }),
	};
	const endpoints = !state.exec && target.endpoint?.startsWith('https:') ? [target.endpoint] : [];
	const isRenewed: EtcdCondition = { kind: 'etcd', endpoints, question: { name: 'certificate-renewed' } };
	return planFor(state, 'renew-certificates', {
		title,
		notes: isRestart
			? needsEveryVoter(state)
				? [t('The cluster has no redundancy, so it is unavailable while {0} restarts.', name)]
				: []
			: [t('etcd uses the new certificates for new connections without a restart. The CA does not change.')],
		steps: [
			{
				id: 'renew',
				title,
				action: { kind: 'manual', instructions },
				command: '',
				...(isRestart &&
					isLive(target) && { precheck: { kind: 'all', conditions: beforeInterruption(state, target) } }),
				postcheck: endpoints.length > 0 ? { kind: 'all', conditions: [isRenewed, isHealthy] } : isHealthy,
				...(isByHand && { undo: t('Restore the files from the copy.') }),
				canRepeat: true,
				timeoutMs: settleMs,
			},
		],
		losses: [],
	});
}
