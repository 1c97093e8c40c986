import { parseUrl } from '../../base/formats/url.ts';
import type { Site } from '../analysis/config-tree.ts';
import { buildPatchedPods } from '../patches/apply-patches.ts';
import type { Configuration } from './configuration.ts';
import { findArgument, readExtraArgs } from './extra-args.ts';
import { findMainProbe } from './probes.ts';
import { type StaticPod } from './static-pods.ts';
import { byDefault, knownText, readField, type Value } from './value.ts';

/** A port that a component opens on a control plane node. */
export interface Listener {
	readonly component: string;
	/** Undefined if it is not known. */
	readonly host: string | undefined;
	readonly port: string;
	/** Where the port is written; missing for a default. */
	readonly site: Site | undefined;
}

export function listListeners(configuration: Configuration): Listener[] {
	const pods = buildPatchedPods(configuration).filter(({ isOpen }) => !isOpen);
	return [
		...pods.flatMap(pod => (pod.name === 'etcd' ? listEtcdListeners(pod) : listSecurePort(pod))),
		...listKubeletListeners(configuration),
	].filter(({ port }) => /^[1-9]\d*$/.test(port));
}

function listEtcdListeners({ flags }: StaticPod): Listener[] {
	return ['listen-client-urls', 'listen-peer-urls', 'listen-metrics-urls'].flatMap(name => {
		const flag = flags.findLast(each => each.name === name);
		return (flag?.value.text.split(',') ?? []).flatMap(text => {
			const url = parseUrl(text.replace('<loopback address>', '127.0.0.1').replace('<node address>', 'node'));
			const host = url?.hostname === 'node' ? undefined : url?.hostname.replace('localhost', '127.0.0.1');
			return url ? { component: 'etcd', host, port: url.port, site: flag?.setting?.site } : [];
		});
	});
}

/** Another rule reports a port that differs from that of the probes. */
function listSecurePort({ name, flags, probes }: StaticPod): Listener[] {
	const port = findMainProbe(probes)?.port;
	const isOther = !port || (findArgument(flags, 'secure-port') ?? port).text !== port.text;
	return isOther ? [] : [listener(name, findArgument(flags, 'bind-address') ?? byDefault('0.0.0.0'), port)];
}

function listKubeletListeners({ kubelet, node, isJoin }: Configuration): Listener[] {
	const flags = readExtraArgs(node, 'nodeRegistration.kubeletExtraArgs');
	const read = (flag: string, field: string, text: string) =>
		findArgument(flags, flag) ?? readField(kubelet, field) ?? byDefault(text);
	const address = read('address', 'address', '0.0.0.0');
	const healthz = read('healthz-bind-address', 'healthzBindAddress', '127.0.0.1');
	return isJoin
		? []
		: [
				listener('kubelet', address, read('port', 'port', '10250')),
				listener('kubelet', address, read('read-only-port', 'readOnlyPort', '0')),
				listener('kubelet', healthz, read('healthz-port', 'healthzPort', '10248')),
			];
}

function listener(component: string, host: Value, port: Value): Listener {
	return { component, host: knownText(host), port: port.text, site: port.sites[0] };
}
