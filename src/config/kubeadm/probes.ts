import { parseUrl } from '../../base/formats/url.ts';
import type { Configuration } from './configuration.ts';
import { findArgument, type Flag } from './extra-args.ts';
import { byDefault, unknown, type Value } from './value.ts';

/** An HTTP probe of a static pod. */
export interface Probe {
	/** `startup`, `liveness` or `readiness`. */
	readonly name: string;
	readonly scheme: string;
	/** Empty for the address of the node. */
	readonly host: Value;
	readonly port: Value;
	readonly path: Value;
}

/** kubeadm gives all probes of a pod one address. */
function listProbes(
	address: Pick<Probe, 'scheme' | 'host' | 'port'>,
	paths: Readonly<Record<string, string | undefined>>,
): Probe[] {
	return Object.entries(paths).flatMap(([name, path]) => (path ? { name, ...address, path: byDefault(path) } : []));
}

/** The probe whose failure restarts a running container, or else any. */
export function findMainProbe(probes: readonly Probe[]): Probe | undefined {
	return probes.find(({ name }) => name === 'liveness') ?? probes[0];
}

export function etcdProbes({ loopback, release }: Configuration, own: readonly Flag[]): Probe[] {
	const paths =
		release.version.minor >= 31
			? { startup: '/readyz', liveness: '/livez', readiness: '/readyz' }
			: release.version.minor >= 25
				? { startup: '/health?serializable=false', liveness: '/health?exclude=NOSPACE&serializable=true' }
				: { startup: '/health', liveness: '/health' };
	const metrics = findArgument(own, 'listen-metrics-urls');
	const sites = metrics?.sites ?? [];
	if (metrics?.isUnknown) {
		return listProbes(
			{ scheme: 'http', host: unknown('metrics host', sites), port: unknown('metrics port', sites) },
			paths,
		);
	}
	const url = parseUrl(metrics?.text.split(',')[0] ?? '');
	const address = {
		scheme: url?.scheme === 'https' ? 'https' : 'http',
		host: url?.hostname ? { text: url.hostname.replace(/^\[|\]$/g, ''), sites } : loopback,
		port: url?.port ? { text: url.port, sites } : byDefault('2381'),
	};
	return listProbes(address, paths);
}

/** They follow `localAPIEndpoint`, whatever the flags are. */
export function apiServerProbes({ address, bindPort }: Configuration): Probe[] {
	const paths = { startup: '/livez', liveness: '/livez', readiness: '/readyz' };
	return listProbes({ scheme: 'https', host: address, port: bindPort }, paths);
}

export function controllerManagerProbes(own: readonly Flag[]): Probe[] {
	const paths = { startup: '/healthz', liveness: '/healthz' };
	return listProbes({ scheme: 'https', host: boundHost(own), port: byDefault('10257') }, paths);
}

export function schedulerProbes({ release }: Configuration, own: readonly Flag[]): Probe[] {
	const paths =
		release.version.minor >= 32
			? { startup: '/livez', liveness: '/livez', readiness: '/readyz' }
			: { startup: '/healthz', liveness: '/healthz' };
	return listProbes({ scheme: 'https', host: boundHost(own), port: byDefault('10259') }, paths);
}

function boundHost(own: readonly Flag[]): Value {
	const address = findArgument(own, 'bind-address') ?? byDefault('127.0.0.1');
	return ['0.0.0.0', '::'].includes(address.text) ? { ...address, text: '' } : address;
}
