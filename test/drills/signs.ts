/** How the JSON of a report can point at a change: by its line, by a name in a field, or by the ID of a cause or a check. */
import { basename } from 'node:path';
import type { Change } from './drill.ts';

const link = ['etcd/peer-link-broken', 'host/peer-connections-fail', 'host/peers-unreachable'];
const endpoint = ['host/endpoint-unreachable', 'host/port-blocked'];

/** For targets that have no name in a file. The key is `KIND/TARGET/CHANGE`, or its start. */
const idsByChange: Readonly<Record<string, readonly string[]>> = {
	'port/2380/dropped': link,
	'port/2380/rejected': link,
	'port/2380/lossy': [...link, 'etcd/network-lossy'],
	'port/2379/dropped': ['etcd/client-port-silent'],
	'port/2379/rejected': ['etcd/client-port-silent'],
	'port/2379/lossy': ['etcd/client-port-silent', 'etcd/network-lossy'],
	'port/6443/dropped': endpoint,
	'port/6443/rejected': endpoint,
	'port/6443/lossy': endpoint,
	'port/10250/dropped': endpoint,
	'port/10250/rejected': endpoint,
	'network/routes': [...link, ...endpoint],
	'network/link/down': [...link, ...endpoint],
	'network/link/throttled': ['etcd/slow-network', 'etcd/network-lossy'],
	'network/address': ['etcd/peer-address-changed'],
	'network//etc/hosts': ['etcd/peer-names'],
	'service/process/stopped': ['host/service-stopped'],
	'service/process/suspended': ['host/process-suspended'],
	'service/kubelet process/stopped': ['kubernetes/kubelet-stopped'],
	'object/member/removed': ['etcd/not-a-member', 'kubernetes/node-not-a-member'],
	'object/member/added': ['etcd/member-never-started'],
	'object/user': ['etcd/client-rejected'],
	'object/role': ['etcd/client-rejected'],
	'default/quota-backend-bytes': ['etcd/space-used-up'],
	'setting/quota-backend-bytes': ['etcd/space-used-up'],
	'default/force-new-cluster': ['etcd/forced-new-cluster'],
};

export function listIds({ kind, target, change }: Change): string[] {
	// In the kubeadm lab, a name begins with its program.
	const keys = [target, target.replace(/^(etcd|kubelet|containerd) /, '')].map(name => `${kind}/${name}/${change}`);
	return Object.entries(idsByChange).flatMap(([start, ids]) => (keys.some(key => key.startsWith(start)) ? ids : []));
}

/** Whether the text has this name whole: `cert-file` is not in `--peer-cert-file`, nor `/var/lib/etcd` in the path of a file there. */
export function hasName(text: string, name: string): boolean {
	const before = /^\w/.test(name) ? '(?<!\\w|\\w[-.])' : /^\//.test(name) ? '(?<![\\w.])' : '';
	const after = /\w$/.test(name) ? '(?!\\w|[-/.]\\w)' : '';
	return new RegExp(before + RegExp.escape(name) + after, 'i').test(text);
}

/** The other ways to write a word. */
function listSpellings(word: string, kind: Change['kind']): string[] {
	// A certificate, a key or a kubeconfig without its folder.
	if (/^\/.*\.(crt|key)$|^\/etc\/kubernetes\/[\w-]+\.conf$/.test(word)) return [basename(word)];
	// A field at the end of its whole path.
	if (kind === 'pod') return [`.${word}`];
	// A flag as Go names it in errors, such as `CertFile`.
	return kind === 'setting' && /^[a-z]+(-[a-z]+)+$/.test(word) ? [word.replaceAll('-', '')] : [];
}

function listWords({ words, kind }: Change): string[] {
	return words.flatMap(word => [word, ...listSpellings(word, kind)]);
}

/** A part of a report: a cause, a finding or a lead. */
export interface Part {
	readonly id?: string;
	/** It has a step that discards data, or the check for one. */
	readonly blamesData?: boolean;
	readonly texts: readonly (string | undefined)[];
	readonly location?: { readonly file: string; readonly line: number };
}

export function damagesData({ kind, change }: Change): boolean {
	return kind === 'data' && change !== 'denied';
}

export function pointsAt({ id, blamesData = false, texts, location }: Part, change: Change): boolean {
	// A file of another host is named "HOST:PATH".
	const path = location?.file.replace(/^[^/]*:/, '');
	// The path of a field can have the numbers of items, as in `containers[0].image`.
	const text = [...texts, path].join('\n').replaceAll(/\[\d+\]\./g, '.');
	return (
		listIds(change).includes(id ?? '') ||
		(blamesData && damagesData(change)) ||
		change.lines.includes(`${path}:${location?.line}`) ||
		listWords(change).some(word => hasName(text, word))
	);
}

/** The items of a state that show a target without a name. The key is the start of `KIND/TARGET`. */
const itemsByTarget: Readonly<Record<string, string>> = {
	'port/': 'firewall',
	'network/routes': 'routes',
	'network/address': 'network',
};

/** An item of the lead about changes. That of a file must name the setting, and not only the file. */
export function isChangeOf({ text, nodes, subjects = [] }, change: Change): boolean {
	const { kind, target, hosts } = change;
	if (kind === 'object')
		return subjects.some(name => name.replace(/\/(?:.*\/)?/, ' ') === target) || pointsAt({ texts: [text] }, change);
	const isItem = ([start, item]: string[]) => `${kind}/${target}`.startsWith(start) && subjects.includes(item);
	const isThere = nodes === undefined || nodes.some(node => hosts.includes(node));
	const isUnnamed = change.words.length === 0 && Object.entries(itemsByTarget).some(isItem);
	return isThere && (isUnnamed || pointsAt({ texts: [text] }, change));
}
