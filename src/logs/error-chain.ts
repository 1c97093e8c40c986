import type { Place } from './failures/failure.ts';
import { failures, type Failure } from './failures/index.ts';
import type { Target } from './rules/rule.ts';

/** An error, reduced to what failed and why. */
export interface ErrorChain extends Place {
	readonly failure: Failure;
	/** The words that show the failure. */
	readonly words: string;
}

const ports: Readonly<Record<string, Target>> = {
	2379: 'etcd',
	2382: 'etcd',
	2380: 'etcd-peer',
	6443: 'api-server',
	16443: 'api-server',
	10248: 'kubelet',
	10250: 'kubelet',
};

/** The URL is before the dialed address, which can be that of a proxy or a DNS server. */
const addresses = [
	/\b(?:Get|Post|Put|Patch|Delete|Head|GET|POST|HEAD) \\?"?https?:\/\/([^\s/"\\]+)/,
	/\bAddr"?: \\?"([^\s"\\]+)/,
	/failed to connect to \{(?:https?:\/\/)?([^\s"]+:\d+)/,
	/\b(?:dial|listen) (?:tcp[46]?|unix) (?!lookup)([^\s"]+?): /,
	/The connection to the server (\S+) was refused/,
	/\b(?:read|write) tcp \S+?->([^\s"]+?): /,
	/\betcd-endpoints:\/\/\w+\/([\w.:[\]-]+)/,
	/\blookup ([^\s:]+)/,
];

const fileOperation =
	/\b(?:open|openat|stat|lstat|mkdir|read|write|sync|fdatasync|rename|remove|chmod|chown|truncate|symlink|exec) "?(?=[^\s:"]{0,300}[/.])((?:\.{0,2}\/)?[\w.@-][^\s:"]*)"?(?: \/[^\s:]+)?: (?=[a-z])/;

/** Undefined if the text has no known failure. */
export function parseErrorChain(text: string): ErrorChain | undefined {
	for (const { id: failure, pattern } of failures) {
		const words = pattern.exec(text)?.[0];
		if (words !== undefined) {
			// What follows is about the proxy.
			const address = addressIn(failure === 'proxy' ? text.slice(0, text.indexOf(words)) : text);
			const path = pathIn(text);
			return { failure, words: words.replace(/^: /, ''), target: targetOf(text, address, path), address, path };
		}
	}
	return undefined;
}

/** The file of a failed system call. */
export function pathIn(text: string): string | undefined {
	return fileOperation.exec(text)?.[1];
}

function addressIn(text: string): string | undefined {
	return addresses.map(pattern => pattern.exec(text)?.[1]).find(address => address !== undefined);
}

function targetOf(text: string, address: string | undefined, path: string | undefined): Target | undefined {
	if (address !== undefined && /containerd|crio|cri-docker|docker(?:shim)?\.sock/.test(address)) {
		return 'runtime';
	}
	const ofPort = ports[/:(\d+)$/.exec(address ?? '')?.[1] ?? ''];
	if (ofPort) {
		return ofPort;
	}
	if (path !== undefined) {
		return 'file';
	}
	if (
		/https?:\/\/[^\s/"]+\/(?:apis?|version|openapi)\b|(?:connect|connection|logged in) to the server|: Unauthorized$|API group list|Error from server|User "[^"]+" cannot /.test(
			text,
		)
	) {
		return 'api-server';
	}
	return /prober detected|remote peer|peer URL|for peer /.test(text) ? 'etcd-peer' : undefined;
}
