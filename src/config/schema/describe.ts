import type { YamlPath } from '../../model/finding.ts';
import { fieldShape, isListShape } from './config-fields.ts';
import type { FieldShape } from './field-shape.ts';
import { apiServerFields } from './descriptions/api-server.ts';
import { clusterApiFields } from './descriptions/cluster-api.ts';
import { componentFlags } from './descriptions/components.ts';
import {
	etcdSections,
	k3sFields,
	kindFields,
	kubesprayFields,
	podFields,
	talosFields,
} from './descriptions/distributions.ts';
import { etcdSettings } from './descriptions/etcd.ts';
import { kubeProxyFields } from './descriptions/kube-proxy.ts';
import { kubeadmFields } from './descriptions/kubeadm.ts';
import { kubeletFields } from './descriptions/kubelet.ts';
import { recoveryFields } from './descriptions/recovery.ts';
import { unitFields } from './descriptions/systemd.ts';
import { shapeOfDocument } from './document-shape.ts';
import { etcdFlag } from './etcd/etcd-flags.ts';
import { containerdFields } from './descriptions/containerd.ts';
import { credentialProviderFields } from './descriptions/credential-provider.ts';

/** English description of a field or flag, to be shown with `t()`. */
export interface Described {
	readonly description: string;
}

type Table = Readonly<Record<string, string>>;

/** By kind or API group. */
const fieldTables: Readonly<Record<string, Table>> = {
	kubeadm: kubeadmFields,
	kubelet: kubeletFields,
	'kubelet/CredentialProviderConfig': credentialProviderFields,
	containerd: containerdFields,
	kubeproxy: kubeProxyFields,
	'recovery-hosts': recoveryFields,
	apiserver: apiServerFields,
	'cluster-api': clusterApiFields,
	'etcd-config': etcdSections,
	'etcd-unit': unitFields,
	k3s: k3sFields,
	kind: kindFields,
	kubespray: kubesprayFields,
	pod: podFields,
	talos: talosFields,
};

/** Describes the field at a path in a document such as `kubeadm/ClusterConfiguration`. */
export function describeField(kind: string, apiVersion: string, path: YamlPath): Described | undefined {
	const [group = '', name = ''] = kind.split('/');
	const table = fieldTables[kind] ?? fieldTables[group];
	const names = fieldNames(shapeOfDocument({ kind, apiVersion }), path);
	const inner = group === 'cluster-api' ? names?.findIndex(each => configurations.has(each)) : undefined;
	if (names && inner !== undefined && inner >= 0) {
		const own = names.slice(inner + 1);
		return own.length > 0 ? lookUp(kubeadmFields, '', own) : lookUp(clusterApiFields, name, names);
	}
	return table && names && lookUp(table, name, names);
}

/** Fields of Cluster API objects that contain kubeadm documents. */
const configurations = new Set(['clusterConfiguration', 'initConfiguration', 'joinConfiguration']);

/** Describes a flag by its name without dashes; for etcd, also keys that only its configuration file has. */
export function describeFlag(component: string, flag: string): Described | undefined {
	const own = component === 'etcd' ? entryOf(etcdSettings, flag) : entryOf(componentFlags, `${component}:${flag}`);
	return own ?? (component === 'etcd' ? describeFormer(flag) : undefined);
}

/** Field names on a path: without list items, and with `*` for keys that the user chose. */
export function fieldNames(shape: FieldShape | undefined, path: YamlPath): string[] | undefined {
	const names: string[] = [];
	let at = shape;
	for (const step of path) {
		if (at === undefined || typeof at === 'string') {
			return undefined;
		}
		if (isListShape(at)) {
			at = at[0];
			continue;
		}
		names.push(Object.hasOwn(at, step) ? String(step) : '*');
		at = fieldShape(at, String(step));
	}
	return at === undefined ? undefined : names;
}

/** Finds the longest matching end of the path, first for this kind, then for all kinds. */
export function lookUp(table: Table, kind: string, names: readonly string[]): Described | undefined {
	for (let start = 0; start < names.length; start++) {
		const end = names.slice(start).join('.');
		const found = entryOf(table, `${kind}:${end}`) ?? entryOf(table, end);
		if (found) {
			return found;
		}
	}
	return undefined;
}

/** Describes a flag that was renamed, replaced with a feature gate, or removed. */
function describeFormer(flag: string): Described | undefined {
	const known = etcdFlag(flag);
	const [, newer, gate] = /^--([a-z-]+)(?:=(\w+)=.*)?$/.exec(known?.replacement ?? '') ?? [];
	const plain = newer ?? flag.replace(/^experimental-/, '');
	return known?.type === 'ignored'
		? entryOf(etcdSettings, 'flag:ignored')
		: entryOf(etcdSettings, gate === undefined ? plain : `gate:${gate}`);
}

function entryOf(table: Table, name: string): Described | undefined {
	const description = Object.hasOwn(table, name) ? table[name] : undefined;
	return description === undefined ? undefined : { description };
}

export function describeGate(gate: string): Described | undefined {
	return entryOf(etcdSettings, `gate:${gate}`);
}
