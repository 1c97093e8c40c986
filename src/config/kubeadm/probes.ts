import { parseUrl } from '../../base/formats/url.ts';
import type { Configuration } from './configuration.ts';
import { findArgument, type Flag } from './extra-args.ts';
import { byDefault, unknown, type Value } from './value.ts';

/** The HTTP probes of a static pod, which all use one address. */
export interface Probes {
	readonly scheme: string;
	/** Empty for the address of the node. */
	readonly host: Value;
	readonly port: Value;
	readonly paths: { readonly startup?: string; readonly liveness?: string; readonly readiness?: string };
}

export function etcdProbes({ loopback, release }: Configuration, own: readonly Flag[]): Probes {
	const paths =
		release.version.minor >= 31
			? { startup: '/readyz', liveness: '/livez', readiness: '/readyz' }
			: release.version.minor >= 25
				? { startup: '/health?serializable=false', liveness: '/health?exclude=NOSPACE&serializable=true' }
				: { startup: '/health', liveness: '/health' };
	const metrics = findArgument(own, 'listen-metrics-urls');
	const sites = metrics?.sites ?? [];
	if (metrics?.isUnknown) {
		return { scheme: 'http', host: unknown('metrics host', sites), port: unknown('metrics port', sites), paths };
	}
	const url = parseUrl(metrics?.text.split(',')[0] ?? '');
	return {
		scheme: url?.scheme === 'https' ? 'https' : 'http',
		host: url?.hostname ? { text: url.hostname.replace(/^\[|\]$/g, ''), sites } : loopback,
		port: url?.port ? { text: url.port, sites } : byDefault('2381'),
		paths,
	};
}

/** They follow `localAPIEndpoint`, whatever the flags are. */
export function apiServerProbes({ address, bindPort }: Configuration): Probes {
	const paths = { startup: '/livez', liveness: '/livez', readiness: '/readyz' };
	return { scheme: 'https', host: address, port: bindPort, paths };
}

export function controllerManagerProbes(own: readonly Flag[]): Probes {
	const paths = { startup: '/healthz', liveness: '/healthz' };
	return { scheme: 'https', host: boundHost(own), port: byDefault('10257'), paths };
}

export function schedulerProbes({ release }: Configuration, own: readonly Flag[]): Probes {
	const paths =
		release.version.minor >= 32
			? { startup: '/livez', liveness: '/livez', readiness: '/readyz' }
			: { startup: '/healthz', liveness: '/healthz' };
	return { scheme: 'https', host: boundHost(own), port: byDefault('10259'), paths };
}

function boundHost(own: readonly Flag[]): Value {
	const address = findArgument(own, 'bind-address') ?? byDefault('127.0.0.1');
	return ['0.0.0.0', '::'].includes(address.text) ? { ...address, text: '' } : address;
}
