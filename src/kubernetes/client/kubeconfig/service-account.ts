import { join, sep } from 'node:path';

const folder = join('/var', 'run', 'secrets', 'kubernetes.io', 'serviceaccount');

/** Path of the pod's service account token, which is handled like a kubeconfig with one context. */
export function serviceAccountToken(env: NodeJS.ProcessEnv): string[] {
	return env['KUBERNETES_SERVICE_HOST'] ? [join(folder, 'token')] : [];
}

/** The in-cluster configuration of client-go; `undefined` if `file` is not a service account token. */
export function serviceAccountKubeconfig(file: string, env: NodeJS.ProcessEnv): string | undefined {
	if (!file.endsWith(`${sep}${join('kubernetes.io', 'serviceaccount', 'token')}`)) {
		return undefined;
	}
	const host = env['KUBERNETES_SERVICE_HOST'] ?? 'kubernetes.default.svc';
	const server = `https://${host.includes(':') ? `[${host}]` : host}:${env['KUBERNETES_SERVICE_PORT'] ?? '443'}`;
	const name = 'in-cluster';
	return JSON.stringify({
		'current-context': name,
		clusters: [{ name, cluster: { server, 'certificate-authority': 'ca.crt' } }],
		contexts: [{ name, context: { cluster: name, user: name } }],
		users: [{ name, user: { tokenFile: 'token' } }],
	});
}
