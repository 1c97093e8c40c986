import type { PodLog } from '../../model/kubernetes.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { ApiError } from './api-client.ts';

/** The API server passes on the status of a kubelet. Source: Kubernetes, pkg/kubelet/server/server.go */
const deniedByKubelet = /Forbidden \(user=.*/;

/** Whether a role for the user of the diagnosis would help. */
export function isUserDenied(error: unknown): boolean {
	return error instanceof ApiError && error.status === 403 && !deniedByKubelet.test(error.message);
}

/** Why a log did not arrive, if that can be due to its kubelet. */
export function findKubeletFailure(error: unknown): PodLog['failure'] {
	if (error instanceof ProbeError && error.silence.stage === 'deadline') {
		return { kind: 'silent', message: error.message };
	}
	if (!(error instanceof ApiError)) {
		return undefined;
	}
	// A 401 for the user is a SignInError.
	const denial = error.status === 401 ? error.message : deniedByKubelet.exec(error.message)?.[0];
	if (denial !== undefined) {
		return { kind: 'rejected', message: denial };
	}
	const [, message] = /\/containerLogs\/[^"]*": (.*)/.exec(error.message) ?? [];
	if (message === undefined) {
		return undefined;
	}
	return { kind: /\b(?:tls|x509): /.test(message) ? 'rejected' : 'silent', message };
}
