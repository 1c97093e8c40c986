/** How the JSON of a report can point at a change: by its line, by a name in a field, or by the ID of a cause or a check. */
import { basename } from 'node:path';
import type { Change } from './drill.ts';

const link = ['etcd/peer-link-broken', 'host/peer-connections-fail'];

/** For targets that have no name in a file. The key is `KIND/TARGET/CHANGE`, or its start. */
const idsByChange: Readonly<Record<string, readonly string[]>> = {
	'port/2380/dropped': link,
	'port/2380/rejected': link,
	'port/2380/lossy': [...link, 'etcd/network-lossy'],
	'port/2379/dropped': ['etcd/client-port-silent'],
	'port/2379/rejected': ['etcd/client-port-silent'],
	'port/2379/lossy': ['etcd/client-port-silent', 'etcd/network-lossy'],
	'network/routes': link,
	'network/link/down': link,
	'network/link/throttled': ['etcd/slow-network', 'etcd/network-lossy'],
	'network/address': ['etcd/peer-address-changed'],
	'network//etc/hosts': ['etcd/peer-names'],
	'service/process/stopped': ['host/service-stopped'],
	'service/process/suspended': ['host/process-suspended'],
	'object/member/removed': ['etcd/not-a-member', 'kubernetes/node-not-a-member'],
	'object/member/added': ['etcd/member-never-started'],
	'object/user': ['etcd/client-rejected'],
	'object/role': ['etcd/client-rejected'],
	'default/quota-backend-bytes': ['etcd/space-used-up'],
	'setting/quota-backend-bytes': ['etcd/space-used-up'],
	'default/force-new-cluster': ['etcd/forced-new-cluster'],
};

export function listIds({ kind, target, change }: Change): string[] {
	const key = `${kind}/${target}/${change}`;
	return Object.entries(idsByChange).flatMap(([start, ids]) => (key.startsWith(start) ? ids : []));
}

/** Whether the text has this name whole: `cert-file` is not in `--peer-cert-file`, nor `/var/lib/etcd` in the path of a file there. */
export function hasName(text: string, name: string): boolean {
	const before = /^\w/.test(name) ? '(?<!\\w|\\w[-.])' : /^\//.test(name) ? '(?<![\\w.])' : '';
	const after = /\w$/.test(name) ? '(?!\\w|[-/.]\\w)' : '';
	return new RegExp(before + RegExp.escape(name) + after, 'i').test(text);
}

/** A report can name a certificate or a key without its folder. */
function listWords({ words }: Change): string[] {
	return [...words, ...words.filter(word => /^\/.*\.(crt|key)$/.test(word)).map(path => basename(path))];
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
	const text = [...texts, path].join('\n');
	return (
		listIds(change).includes(id ?? '') ||
		(blamesData && damagesData(change)) ||
		change.lines.includes(`${path}:${location?.line}`) ||
		listWords(change).some(word => hasName(text, word))
	);
}
