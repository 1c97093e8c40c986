import {
	booleanOf,
	entriesOf,
	fieldAt,
	isSet,
	itemSites,
	sitesAt,
	textAt,
	type Site,
} from '../analysis/config-tree.ts';
import type { Flag } from '../kubeadm/extra-args.ts';
import { findMainProbe, type Probe } from '../kubeadm/probes.ts';
import type { StaticPod } from '../kubeadm/static-pods.ts';
import { byDefault, readScalar, unknown, type Value } from '../kubeadm/value.ts';
import type { Volume } from '../kubeadm/volumes.ts';
import { readCommandLine } from '../parse/command-line.ts';

const afterStart = { initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 15 };

/** Source: `util/staticpod` of kubeadm. `failureThreshold` of the startup probe follows from the default timeout. */
const probeTimes: Readonly<Record<string, object>> = {
	startup: { ...afterStart, failureThreshold: 24 },
	liveness: { ...afterStart, failureThreshold: 8 },
	readiness: { periodSeconds: 1, timeoutSeconds: 15, failureThreshold: 3 },
};

const requests: Readonly<Record<string, object>> = {
	etcd: { cpu: '100m', memory: '100Mi' },
	'kube-apiserver': { cpu: '250m' },
	'kube-controller-manager': { cpu: '200m' },
	'kube-scheduler': { cpu: '100m' },
};

/** The manifest that kubeadm writes, with each field that a patch can refer to. */
export function writeManifest({ name, image, flags, environment, probes, volumes }: StaticPod, minor: number): unknown {
	const toNumber = ({ text, isUnknown }: Value): string | number => (isUnknown ? text : Number(text));
	const namedPort = minor >= 34 ? findMainProbe(probes)?.port : undefined;
	const writeProbe = ({ name: kind, scheme, host, port, path }: Probe): unknown => ({
		httpGet: {
			host: host.text,
			path: path.text,
			port: namedPort ? 'probe-port' : toNumber(port),
			scheme: scheme.toUpperCase(),
		},
		...probeTimes[kind],
	});
	const container = {
		name,
		image: image.text,
		imagePullPolicy: 'IfNotPresent',
		command: [name, ...flags.map(flag => `--${flag.name}=${flag.value.text}`)],
		...(environment.length > 0 && {
			env: environment.map(each => ({ name: each.name, value: each.value.text })),
		}),
		...(namedPort && { ports: [{ name: 'probe-port', containerPort: toNumber(namedPort), protocol: 'TCP' }] }),
		...Object.fromEntries(probes.map(probe => [`${probe.name}Probe`, writeProbe(probe)])),
		resources: { requests: requests[name] },
		volumeMounts: volumes.map(each => ({
			name: each.name,
			mountPath: each.mountPath.text,
			...(each.isReadOnly && { readOnly: true }),
		})),
	};
	const isAnnotated = name === 'etcd' || name === 'kube-apiserver';
	return {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {
			name,
			namespace: 'kube-system',
			labels: { component: name, tier: 'control-plane' },
			...(isAnnotated && { annotations: {} }),
			...(minor < 34 && { creationTimestamp: null }),
		},
		spec: {
			containers: [container],
			hostNetwork: true,
			priority: 2_000_001_000,
			priorityClassName: 'system-node-critical',
			securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
			volumes: volumes.map(each => ({ name: each.name, hostPath: { path: each.hostPath.text, type: '<type>' } })),
		},
		status: {},
	};
}

export function findContainer(root: Site, name: string): Site | undefined {
	return sitesAt(root, ['spec', 'containers', '*']).find(each => textAt(each, 'name') === name);
}

/** The place in a patch that has set a field of the result; empty if kubeadm has. */
type Trace = (site: Site) => Site[];

/** A pod after its patches. What they did not change is the same object as in `before`. */
export function readManifest(root: Site, before: StaticPod, trace: Trace): StaticPod {
	const container = findContainer(root, before.name) ?? root;
	const environment = sitesAt(container, ['env', '*']).map(item => {
		const name = readTraced(fieldAt(item, 'name'), trace);
		const old = before.environment.find(each => each.name === name.text)?.value;
		const value = isSet(fieldAt(item, 'valueFrom'))
			? unknown('valueFrom', name.sites.length > 0 ? name.sites : old?.sites)
			: readTraced(fieldAt(item, 'value'), trace, old);
		return { name: name.text, value };
	});
	const program = readTraced(fieldAt(container, 'command', 0), trace);
	return {
		...before,
		...(program.text !== before.name && { program, isOpen: true }),
		image: readTraced(fieldAt(container, 'image'), trace, before.image),
		flags: readFlags(container, before, trace),
		environment,
		probes: readProbes(container, before.probes, trace),
		volumes: readMounts(root, container).map((now): Volume => {
			const old = before.volumes.find(({ name }) => name === now.name);
			const hostPath = toTraced(now.hostPath, trace, old?.hostPath);
			const mountPath = toTraced(now.mountPath, trace, old?.mountPath);
			const isSame = old?.hostPath === hostPath && old.mountPath === mountPath && old.isReadOnly === now.isReadOnly;
			return isSame ? old : { name: now.name, hostPath, mountPath, isReadOnly: now.isReadOnly };
		}),
	};
}

/** The volumes that a container of a manifest mounts. For another type, `hostPath` is its name, such as `<emptyDir>`. */
export function readMounts(
	root: Site,
	container: Site,
): (Volume & { readonly site: Site; readonly pathType?: string | undefined })[] {
	const read = (site: Site | undefined): Value => (site ? readScalar(site) : { text: '', sites: [] });
	return sitesAt(container, ['volumeMounts', '*']).map(site => {
		const name = read(fieldAt(site, 'name')).text;
		const volume = sitesAt(root, ['spec', 'volumes', '*']).find(each => read(fieldAt(each, 'name')).text === name);
		const path = volume && fieldAt(volume, 'hostPath', 'path');
		const source = volume && entriesOf(volume).find(({ key, node }) => key !== 'hostPath' && node.kind === 'map');
		return {
			name,
			site,
			hostPath: source && !path ? { text: `<${source.key}>`, sites: [source] } : read(path),
			pathType: volume && textAt(volume, 'hostPath', 'type'),
			mountPath: read(fieldAt(site, 'mountPath')),
			isReadOnly: booleanOf(fieldAt(site, 'readOnly')) === true,
		};
	});
}

function readTraced(site: Site | undefined, trace: Trace, before?: Value): Value {
	return toTraced(site ? readScalar(site) : byDefault(''), trace, before);
}

function toTraced(value: Value, trace: Trace, before: Value | undefined): Value {
	return before?.text === value.text ? before : { ...value, sites: value.sites.flatMap(trace) };
}

function readFlags(container: Site, before: StaticPod, trace: Trace): Flag[] {
	const sites = [...sitesAt(container, ['command', '*']).slice(1), ...sitesAt(container, ['args', '*'])];
	const words = sites.map(site => readScalar(site).text);
	return readCommandLine(before.name, words).flags.map(({ flag, value = '', index }): Flag => {
		const same = before.flags.find(each => `--${each.name}=${each.value.text}` === words[index]);
		return same ?? { name: flag, value: { ...readTraced(sites[index], trace), text: value }, isPatched: true };
	});
}

function readProbes(container: Site, before: readonly Probe[], trace: Trace): Probe[] {
	return Object.keys(probeTimes).flatMap(name => {
		const get = fieldAt(container, `${name}Probe`, 'httpGet');
		if (!get || !isSet(get)) {
			return [];
		}
		// A patch can copy a probe.
		const old = before.find(each => each.name === name) ?? before[0];
		const named = sitesAt(container, ['ports', '*']).find(
			each => fieldAt(each, 'name') && textAt(each, 'name') === textAt(get, 'port'),
		);
		const port = readTraced(named ? fieldAt(named, 'containerPort') : fieldAt(get, 'port'), trace, old?.port);
		return {
			name,
			scheme: textAt(get, 'scheme')?.toLowerCase() ?? 'http',
			host: readTraced(fieldAt(get, 'host'), trace, old?.host),
			port: port.text === '' ? byDefault('0') : port,
			path: readTraced(fieldAt(get, 'path'), trace, old?.path),
		};
	});
}

/** The values below a site by their paths. Items count by their name, because a patch can add one before the others. */
export function listFields(site: Site, name = ''): [string, Site][] {
	const below = [
		...entriesOf(site).flatMap(entry => listFields(entry, name === '' ? entry.key : `${name}.${entry.key}`)),
		...itemSites(site).flatMap((item, index) => listFields(item, `${name}[${readName(item) ?? index}]`)),
	];
	// Of all empty maps, only this one has an effect.
	return site.node.kind === 'scalar' || (below.length === 0 && name.endsWith('.emptyDir')) ? [[name, site]] : below;
}

/** Also a name that looks like a placeholder, such as `HOST_IP`. */
function readName(item: Site): string | undefined {
	const name = fieldAt(item, 'name');
	return name && readScalar(name).text;
}
