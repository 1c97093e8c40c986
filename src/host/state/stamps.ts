import type { FileStamp, HostComponent, HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { defined, linesOf } from './answers.ts';

const kernelFiles = [
	'/proc/sys/kernel/osrelease',
	'/proc/sys/net/ipv4/ip_forward',
	'/proc/sys/net/ipv4/ip_local_port_range',
	'/proc/sys/net/ipv4/conf/all/rp_filter',
	'/proc/sys/net/ipv6/conf/all/disable_ipv6',
	'/proc/sys/net/bridge/bridge-nf-call-iptables',
	'/proc/sys/fs/inotify/max_user_instances',
	'/proc/sys/vm/overcommit_memory',
	'/sys/fs/selinux/enforce',
];

/**
 * Cases of `stateAnswerScript`. Their subject is a list with `|` between its items; a digest has the salt as the first one.
 * No key leaves the host.
 */
export const stampCases = String.raw`
stamps) IFS='|'; stat -L -c '%Z %a %n' -- $p | head -n 300 | put "$q" ;;
kernel)
	grep -H . ${kernelFiles.join(' ')} | put "$q"
	grep -HE '^[[:space:]]*-?net[./]ipv4[./]ip_forward[[:space:]]*=' /usr/lib/sysctl.d/*.conf /run/sysctl.d/*.conf /etc/sysctl.d/*.conf /etc/sysctl.conf |
		head -n 50 | while IFS=: read -r f line; do echo "$(basename "$f") $(readlink -f "$f") $(echo "$line" | sed 's/.*=//' | tr -cd 0-9)"; done | put "sysctl $p" ;;
firewall)
	iptables-save -c | awk '/^\*/ { on = $1 == "*filter" } !on || $3 !~ /^(INPUT|OUTPUT|FORWARD)$/ || over[$3] { next }
		/ -j (DROP|REJECT)/ { if ($1 != "[0:0]") print; next } !/ -j KUBE-/ || / -j KUBE-ROUTER/ { over[$3] = 1 }' | head -n 50 | put "$q" ;;
digests | keys)
	has sha256sum || exit 0
	digest() { { echo "$salt"; cat; } | sha256sum | cut -c 1-12; }
	block() { awk -v n="$n" '/^-----BEGIN/ { i++ } i == n' "$f"; }
	IFS='|'; set -- $p; unset IFS; salt=$1; shift
	for f; do
		[ -f "$f" ] && [ -r "$f" ] || continue
		if [ "$kind" = digests ]; then echo "$({ stat -L -c %s "$f"; head -c 1048576 "$f"; } | digest) $f"; continue; fi
		n=0
		for type in $(sed -n 's/^-----BEGIN.* \([A-Z]*\) KEY-----.*/\1/p; s/^-----BEGIN \([A-Z]*\).*/\1/p' "$f" | head -n 9); do
			n=$((n + 1))
			case $n$type in
			9*) key= ;;
			*CERTIFICATE) key=$(block | certified) ;;
			*PUBLIC) key=$(block | openssl pkey -pubin) ;;
			*PRIVATE) key=$(block | public) ;;
			*) continue ;;
			esac
			if [ -n "$key" ]; then echo "$(echo "$key" | digest) $f"; else echo "unknown $f"; fi
		done
		[ $n != 0 ] || head -c 65536 "$f" | sed 's/#.*//' | tr -d "\"' \t\r" | grep -oE '(^|[-{,])((identity|kms):|secret:[A-Za-z0-9+/=]+)' |
			head -n 20 | while read -r key; do
				case $key in
				*secret:*) echo "$(echo "$key" | cut -d : -f 2 | digest) $f" ;;
				*) echo "$(echo "$key" | tr -cd a-z) $f" ;;
				esac
			done
	done | put "$q" ;;`;

/** Files that no flag names, but on which a node depends. */
const systemFiles = [
	'/etc/hosts',
	'/etc/fstab',
	'/etc/environment',
	'/etc/sysctl.conf',
	'/etc/sysctl.d/*.conf',
	'/etc/cni/net.d/*',
	'/opt/cni/bin/*',
	'/etc/haproxy/haproxy.cfg',
	'/etc/keepalived/keepalived.conf',
];

/** The same, with content that is usually equal on all nodes. */
const equalSystemFiles = ['/etc/resolv.conf', '/etc/containerd/certs.d/*/hosts.toml', '/etc/containerd/conf.d/*.toml'];

/** A rule without a condition, or with only a port. */
const plainRule =
	/(?<=^\S{1,50} -A )\w+(?: -p (?:tcp -m tcp|udp -m udp) --dport \d+)? -j (?:DROP|REJECT --reject-with [\w-]+)$/;

/** Flags whose files have keys that all control plane nodes share. */
const sharedKeyFlag =
	/^(?:service-account-(?:signing-|private-)?key-file|encryption-provider-config|(?:requestheader-)?client-ca-file|(?:peer-)?trusted-ca-file)$/;

/** Each node has its own, or `files` has their text. */
const ownFileFlag = /key|cert|ca-?file|authority|kubeconfig|^volume /;

/**
 * When the files of a node changed, and digests that show whether two nodes have the same. `salt` is random, equal for all hosts of
 * a run, and never stored, so no content can be guessed from a digest.
 */
export function readStamps(
	facts: HostFacts,
	{ components, files, manifestFolder }: Pick<HostState, 'components' | 'files' | 'manifestFolder'>,
	salt: string,
): Pick<HostState, 'stamps' | 'kernel' | 'blockingRules' | 'forwardingFiles'> {
	const named = components.flatMap(({ paths }: HostComponent) => paths).filter(({ found }) => found.endsWith('file'));
	const pick = (test: (flag: string) => boolean): string[] =>
		named.flatMap(({ namedBy, path }) => (path !== undefined && test(namedBy) ? [path] : []));
	const read = files.map(({ path }) => path);
	const ask = (question: 'stamps' | 'digests' | 'keys', items: readonly string[]): string[] =>
		linesOf(facts.ask(question, [...new Set(items)].filter(item => !item.includes('|')).join('|')));
	const askByPath = (question: 'digests' | 'keys', paths: readonly string[]): Map<string, string[]> =>
		Map.groupBy(ask(question, [salt, ...paths]), line => line.slice(line.indexOf(' ') + 1));
	const compared = pick(flag => !ownFileFlag.test(flag)).filter(path => !read.includes(path));
	const digests = askByPath('digests', [...compared, ...equalSystemFiles]);
	const keys = askByPath(
		'keys',
		pick(flag => sharedKeyFlag.test(flag)),
	);
	const all = [...read, ...pick(() => true), ...(manifestFolder ? [manifestFolder] : [])];
	const stamps = ask('stamps', [...all, ...equalSystemFiles, ...systemFiles]).flatMap((line): FileStamp[] => {
		const [, seconds, mode, path] = /^(\d+) ([0-7]+) (\/.*)$/.exec(line) ?? [];
		if (mode === undefined || path === undefined) {
			return [];
		}
		const firstWords = (lines?: readonly string[]) => lines?.map(each => each.slice(0, each.indexOf(' ')));
		const [digest] = firstWords(digests.get(path)) ?? [];
		return [defined({ path, changedAt: Number(seconds) * 1000, mode, digest, keys: firstWords(keys.get(path)) })];
	});
	const kernel = linesOf(facts.ask('kernel', 'host')).flatMap(line => {
		const [, path, value] = /^(\/[\w/-]+):([\w.+~\t -]{1,80})$/.exec(line) ?? [];
		return path === undefined || value === undefined ? [] : [[path, value.replaceAll('\t', ' ')] as const];
	});
	const isForwardingOff = kernel.some(([path, value]) => path.endsWith('/ip_forward') && value === '0');
	const firewall = facts.ask('firewall', 'host');
	const blockingRules = linesOf(firewall).flatMap(line => plainRule.exec(line)?.[0] ?? []);
	return {
		...(firewall !== undefined && { blockingRules }),
		...(stamps.length > 0 && { stamps }),
		...(kernel.length > 0 && { kernel: Object.fromEntries(kernel) }),
		...(isForwardingOff && { forwardingFiles: parseForwardingFiles(facts.get('sysctl', 'host')) }),
	};
}

/** From lines `NAME PATH VALUE`. The files apply in the order of their names, whatever their folder is. */
function parseForwardingFiles(text: string | undefined): NonNullable<HostState['forwardingFiles']> {
	return linesOf(text)
		.map(line => line.split(' '))
		.toSorted(([a = ''], [b = '']) => Number(a > b) - Number(a < b))
		.flatMap(([, path, value, ...rest]) => (path && value && rest.length === 0 ? [{ path, value }] : []));
}
