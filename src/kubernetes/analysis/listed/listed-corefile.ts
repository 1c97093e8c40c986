import { removed } from '../../../base/secrets.ts';

const wordsIn = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Plugins and their options whose arguments are zones, addresses, paths, numbers and fixed words. Source: coredns.io/plugins. */
const withKnownArguments = wordsIn(`
	acl allow any auto autopath bind block bufsize cache cancel class consolidate debug denial disable dns64 drop endpoint
	endpoint_pod_names errors except expire failfast_all_unhealthy_upstreams fallthrough file filter force_tcp forward grpc health
	health_check hosts ignore import k8s_external keepttl kubeconfig kubernetes labels lameduck loadbalance local log loop
	max_concurrent max_fails metadata minimal multicluster multisocket namespace_labels namespaces next no_reverse noendpoints
	pods policy pprof prefer_udp prefetch prometheus proxy ready reload rewrite root secondary serve_stale servfail success
	timeouts tls tls_servername to transfer ttl upstream view whoami
`);

/** Only their names stay. */
const others = wordsIn(`
	additional answer authority aws_access_key aws_endpoint azure chaos client clouddns credentials dnssec dnstap environment etcd
	expr geoip header key match nsid path rcode redis refresh require route53 secret secrets sign subscription template tenant
	trace tsig password
`);

const address = /^(?:(?:dns|tls|grpc|https?|quic):\/\/)?(?:[\w.*/-]*|[\da-f:./]+|\[[\da-f:.]+\])(?::\d{1,5})?,?$/i;
const ip = /^(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]*:[\da-f:]+)$/i;

/** A Corefile with the same lines. It keeps zones, the names of known plugins, and the arguments that are no login. */
export function maskCorefile(text: string): string {
	/** For each open block, whether the arguments of its options can stay. */
	const blocks: boolean[] = [];
	let isInQuotes = false;
	const maskLine = (line: string): string => {
		let keepsArguments: boolean | undefined;
		const maskWord = (word: string): string => {
			const isText = isInQuotes || word.includes('"');
			isInQuotes = isInQuotes !== ((word.match(/(?<!\\)"/g)?.length ?? 0) % 2 === 1);
			if (isText) {
				keepsArguments ??= false;
				return removed;
			}
			if (word === '{' || word === '}') {
				if (word === '{') {
					blocks.push(keepsArguments ?? false);
				} else {
					blocks.pop();
				}
				keepsArguments = undefined;
				return word;
			}
			if (keepsArguments !== undefined) {
				return keepsArguments && address.test(word) ? word : removed;
			}
			// A server begins with its zones, and a line of `hosts` with an address.
			const isZone = blocks.length === 0 && address.test(word) && /[.:]/.test(word);
			const isKnown = isZone || withKnownArguments.has(word) || ip.test(word);
			keepsArguments = isKnown && blocks.at(-1) !== false;
			return isKnown || others.has(word) ? word : removed;
		};
		return line.replace(/(?<!\S)#.*|\S+/g, word => (word.startsWith('#') && !isInQuotes ? '#' : maskWord(word)));
	};
	return text.split('\n').map(maskLine).join('\n');
}
