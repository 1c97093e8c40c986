import { t } from '../../base/localize.ts';
import type { LogReason } from '../../logs/explain.ts';
import { manual } from '../../model/action.ts';
import { booleanFlag, type Flags } from '../../model/flags.ts';
import { judgeApiServer } from '../../config/analysis/open-access.ts';

/** The ID of the reason for probes that an API server refuses because it authorizes every request. */
export const authorizationOff = 'authorization-off';

/** The status with which a component has refused a probe, from an event of the kubelet or from the page of the component. */
export function findRefusedStatus(text: string): number | undefined {
	const [, status] = /(?:statuscode: |"code": ?|HTTP\/\S+ |^(?=404 page not found))(40[134])\b/.exec(text) ?? [];
	return status === undefined ? (/^Unauthorized$/m.test(text) ? 401 : undefined) : Number(status);
}

/** The kubelet sends its probes without credentials. It restarts a component that refuses them, however well that works. */
export function explainRefusedProbe(line: string, component: string, flags: Flags): LogReason | undefined {
	const status = findRefusedStatus(line);
	if (status === undefined) {
		return undefined;
	}
	const base = { id: 'kubelet/probe-refused', layer: 'setup', line } as const;
	// With AlwaysAllow, the API server turns anonymous requests off.
	const open = status === 401 && component === 'kube-apiserver' ? judgeApiServer(flags) : undefined;
	if (open) {
		const fix = t(
			'Set --authorization-mode=Node,RBAC in the manifest. The kubelet then replaces the pod, and clients without a role are denied.',
		);
		return { ...base, id: authorizationOff, because: open.because, flag: open.flag, steps: () => [manual(fix)] };
	}
	if (status === 401 && booleanFlag(flags, 'anonymous-auth') === false) {
		const fix = t(
			'Let anonymous requests reach only the health checks: replace --anonymous-auth=false with an AuthenticationConfiguration whose anonymous.conditions list /livez, /readyz and /healthz. Before Kubernetes 1.32, keep the flag and use tcpSocket probes.',
		);
		const because = t(
			'--anonymous-auth is false: kubelet probes get status 401, so the kubelet restarts {0}',
			component,
		);
		return { ...base, because, flag: 'anonymous-auth', steps: () => [manual(fix)] };
	}
	if (status === 404) {
		const fix = t('Give the probes a path that this version of {0} has.', component);
		const because = t('kubelet probes request a path that {0} does not have', component);
		return { ...base, because, path: 'httpGet:', steps: () => [manual(fix)] };
	}
	const flag = (
		status === 401 ? ['authentication-config'] : ['authorization-always-allow-paths', 'authorization-mode']
	).find(each => each in flags);
	const fix =
		status === 401
			? t('Allow anonymous requests only to /livez, /readyz and /healthz.')
			: t('Check that the probes use /livez, /readyz or /healthz, and that anonymous users may read these paths.');
	const because = t('{0} refuses kubelet probes with status {1}', component, status);
	return { ...base, because, flag, path: 'httpGet:', steps: () => [manual(fix)] };
}
