import { goBoolean, goNumber } from '../../base/formats/go-values.ts';
import { isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Severity } from '../../model/finding.ts';
import type { Flags } from '../../model/flags.ts';
import { guessFlag } from '../schema/flags/flag-guess.ts';
import { kubernetesFlag } from '../schema/flags/kubernetes-flags.ts';

/** A way in which a component serves requests that it should refuse. Files, pods and hosts get the same judgment. */
export interface OpenAccess {
	/** The flag that causes it, by its value or by its absence. */
	readonly flag: string;
	readonly severity: Severity;
	/** Completes "… because", if it can be a cause. */
	readonly because?: string;
	readonly message: string;
}

/** An API server does not start without these, so a command line that lacks one is only a part. */
const requiredFlags: readonly string[] = ['etcd-servers', 'service-account-signing-key-file'];

/** Whether an API server with only these flags starts, and then uses its default, AlwaysAllow. */
export function lacksAuthorizationMode(names: readonly string[]): boolean {
	const selectsAuthorizers = (name: string): boolean => {
		const flag = kubernetesFlag('kube-apiserver', name) ? name : guessFlag('kube-apiserver', undefined, name);
		return flag === 'authorization-mode' || flag === 'authorization-config';
	};
	return requiredFlags.every(flag => names.includes(flag)) && !names.some(selectsAuthorizers);
}

/** `flags` is the whole command line. Source: `BuiltInAuthorizationOptions` of Kubernetes. */
export function judgeApiServer(flags: Flags): Required<OpenAccess> | undefined {
	const modes = flags['authorization-mode'];
	if (flags['authorization-config']) {
		return undefined;
	}
	if (modes === '' || lacksAuthorizationMode(Object.keys(flags))) {
		return describeMissingMode();
	}
	return judgeAuthorizers(modes?.split(',') ?? []);
}

export function describeMissingMode(): Required<OpenAccess> {
	return {
		flag: 'authorization-mode',
		severity: 'error',
		because: t('the API server has no --authorization-mode, so it authorizes every request'),
		message: t('Without --authorization-mode, the API server gives every user and service account full access.'),
	};
}

/** Node, RBAC, ABAC and even AlwaysDeny pass on a request that they do not allow. Only a webhook can stop it. */
export function judgeAuthorizers(types: readonly string[]): Required<OpenAccess> | undefined {
	const at = types.indexOf('AlwaysAllow');
	if (at < 0) {
		return undefined;
	}
	const because = t('the API server has the authorization mode AlwaysAllow');
	const flag = 'authorization-mode';
	if (types.slice(0, at).includes('Webhook')) {
		const message = t('With AlwaysAllow, the API server allows every request that the webhook does not deny.');
		return { flag, severity: 'warning', because, message };
	}
	const message = t('With AlwaysAllow, the API server gives every user and service account full access.');
	return { flag, severity: 'error', because, message };
}

/** The flags that decide who can use the API of a kubelet. */
export const kubeletAccessFlags: readonly string[] = [
	'authorization-mode',
	'anonymous-auth',
	'authentication-token-webhook',
	'client-ca-file',
	'read-only-port',
	'address',
	'enable-server',
];

/** The defaults of a kubelet without a configuration file. With one, they are safe. Source: `applyLegacyDefaults`. */
export const legacyKubeletDefaults: Flags = {
	'authorization-mode': 'AlwaysAllow',
	'anonymous-auth': 'true',
	'read-only-port': '10255',
};

export function hasKubeletFile(names: readonly string[]): boolean {
	return names.includes('config') || names.includes('config-dir');
}

/** The access settings in a KubeletConfiguration, by their flags. */
export function readKubeletAccess(config: unknown): Flags {
	const entries = kubeletAccessFlags.flatMap(flag => {
		const path = kubernetesFlag('kubelet', flag)?.field?.split('.') ?? [];
		const value = path.reduce<unknown>((parent, key) => Object(parent)[key], config);
		return value === undefined || typeof value === 'object' ? [] : [[flag, String(value)]];
	});
	return Object.fromEntries(entries);
}

/** `settings` has the values that are known, by their flags. */
export function judgeKubeletAuthorization(settings: Flags): OpenAccess[] {
	const isOff = (flag: string): boolean => goBoolean(settings[flag]) === false;
	// As in kubeadm's guide for an external etcd: no client can authenticate.
	const isClosed = isOff('anonymous-auth') && isOff('authentication-token-webhook') && !settings['client-ca-file'];
	if (settings['authorization-mode'] !== 'AlwaysAllow' || isOff('enable-server') || isClosed) {
		return [];
	}
	const isAnonymous = goBoolean(settings['anonymous-auth']) === true;
	return [
		{
			flag: 'authorization-mode',
			severity: isLocal(settings) ? 'warning' : 'error',
			because: t('the kubelet has the authorization mode AlwaysAllow'),
			message: isAnonymous
				? t('With AlwaysAllow and anonymous access, any client that reaches the kubelet can run commands in its pods.')
				: t('With AlwaysAllow, any client that the kubelet authenticates can run commands in its pods.'),
		},
	];
}

/** Anonymous access together with AlwaysAllow is reported by `judgeKubeletAuthorization`. */
export function judgeKubeletAnonymous(settings: Flags): OpenAccess[] {
	const found: OpenAccess[] = [];
	const severity = isLocal(settings) ? 'info' : 'warning';
	const isServed = goBoolean(settings['enable-server']) !== false;
	if (isServed && goBoolean(settings['anonymous-auth']) === true && judgeKubeletAuthorization(settings).length === 0) {
		found.push({
			flag: 'anonymous-auth',
			severity,
			message: t('The kubelet accepts requests without credentials. Only its authorization can still refuse them.'),
		});
	}
	const port = goNumber(settings['read-only-port']) ?? 0;
	if (port > 0 && port <= 65_535) {
		found.push({
			flag: 'read-only-port',
			severity,
			message: t('Any client that reaches port {0} of the kubelet can read its pods, with their variables.', port),
		});
	}
	return found;
}

function isLocal({ address = '' }: Flags): boolean {
	return address === '::1' || isLoopback(`https://${address}`);
}
