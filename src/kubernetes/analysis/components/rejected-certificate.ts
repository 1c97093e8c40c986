import { t } from '../../../base/localize.ts';
import { presentMs } from '../../../host/analysis/last-log.ts';
import type { LogReason } from '../../../logs/explain.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { renewCertificates } from '../../../procedures/renew-certificates.ts';
import { anyTarget } from '../../../procedures/target.ts';
import { componentOf, flagsOf, nodeNameOf } from '../pods.ts';
import { listRunningLogs, type LogFacts } from './running-logs.ts';

/** A component is only told "Unauthorized". The API server logs what is wrong with its certificate. */
export function explainRejection(
	reason: LogReason,
	pod: KubeObject,
	facts: LogFacts & { readonly now: number },
): LogReason {
	const file = flagsOf(pod)['kubeconfig'];
	if (reason.id !== 'api-server/unauthorized' || file === undefined) {
		return reason;
	}
	const logged = findOnlyRejection(nodeNameOf(pod), facts);
	switch (logged?.id) {
		case 'api-server-client-expired':
			return {
				...reason,
				id: logged.id,
				because: t('the API server rejects the client certificate in {0} as expired', file),
				steps: at => renewCertificates(at, anyTarget(componentOf(pod) ?? '')),
			};
		case 'api-server-client-other-ca':
			return {
				...reason,
				id: logged.id,
				because: t('the API server does not trust the CA of the client certificate in {0}', file),
				steps: logged.steps,
			};
		default:
			return reason;
	}
}

/** The log does not name the client. So the API server on its node must reject clients now, and all servers for the same reason. */
function findOnlyRejection(
	node: string | undefined,
	facts: LogFacts & { readonly now: number },
): LogReason | undefined {
	const rejections = listRunningLogs(facts)
		.filter(({ program }) => program === 'kube-apiserver')
		.flatMap(log => log.errors.map(error => ({ ...error, node: log.node })))
		.filter(({ line, last = 0 }) => line.includes('Unable to authenticate') && facts.now - last <= presentMs);
	const own = rejections.find(each => each.node === node)?.reason;
	return rejections.every(({ reason }) => reason?.id === own?.id) ? own : undefined;
}
