import { splitWords } from '../../base/shell-words.ts';
import { flagValues } from '../../config/parse/command-line.ts';
import { flagOfVariable } from '../../config/schema/read-components.ts';
import { parseFile } from '../../config/parse/parse.ts';
import { etcdFlagsOf } from '../../config/parse/static-pod-flags.ts';
import { textEntriesOf as linesOf } from '../../config/parse/text-document.ts';
import { etcdStartOf } from './systemd-start.ts';
import { exitReasonIn } from '../../logs/exit-reasons.ts';
import { plain } from '../../base/plain.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';

/** Read-only facts about etcd on a host. */
export interface HostLook {
	readonly hostname: string;
	/** What starts etcd on the host. */
	readonly supervisor: 'static-pod' | 'systemd' | 'k3s' | 'rke2' | 'none';
	readonly process?: { readonly pid: number; readonly argv: readonly string[] };
	/** The manifest of the static pod, in the kubelet's folder or where an earlier plan or an administrator moved it. */
	readonly manifest?: { readonly path: string; readonly text: string; readonly isLive: boolean };
	/** The command line in the systemd unit. */
	readonly execStart?: string;
	/** Flags of the running process, else of the manifest or unit. Without dashes. */
	readonly flags: Readonly<Record<string, string>>;
	readonly version?: string;
	/** Programs that can restore a snapshot, with their etcd version; `ctr` can run those in images. */
	readonly tools: Readonly<Record<string, string>>;
	/** Whether the host has an API server as a static pod. */
	readonly hasApiServer: boolean;
	/** The line at the end of its log that says why etcd has exited, if it is a known reason. */
	readonly exit?: { readonly because: string; readonly line: string };
}

/** The kubelet's manifest folder with kubeadm. */
export const manifestFolder = '/etc/kubernetes/manifests';

/** Plans move manifests to a subfolder of this one. */
export const keptManifests = '/etc/kubernetes/quorum-recovery';

/** Data and generated configuration of the embedded etcd. */
const rancherFolder = (name: string) => `/var/lib/rancher/${name}/server/db/etcd`;

/** Read-only; prints a name and base64 value per line for `readLook`. Arguments: other paths of the manifest. */
export const lookScript = `
put() { printf '%s\\t' "$1"; base64 | tr -d '\\n'; echo; }
config() { [ -f "$1" ] && put "config $1" <"$1"; }
hostname | put hostname
for p in /proc/[0-9]*; do
	case $(cat "$p/comm" 2>/dev/null) in etcd | k3s-server) ;; *) continue ;; esac
	put "process \${p#/proc/}" <"$p/cmdline"
	tr '\\0' '\\n' <"$p/environ" 2>/dev/null | grep '^ETCD_' | put "variables \${p#/proc/}"
	tr '\\0' '\\n' <"$p/cmdline" | sed -n -e '/^--*config-file$/{n;p;}' -e 's/^--*config-file=//p' | while read -r f; do config "$f"; done
done
for f in ${manifestFolder}/*.yaml ${manifestFolder}/*.yml "$@" $(ls -r ${keptManifests}/*/etcd.yaml 2>/dev/null); do
	[ -f "$f" ] && grep -q etcd "$f" && put "file $f" <"$f"
done
# Administrators stop etcd by moving its manifest. Only root can write to these folders.
find /etc/kubernetes /root -maxdepth 4 -name 'etcd*.y*ml' -type f -exec ls -t {} + 2>/dev/null | head -n 9 | while read -r f; do
	grep -q etcd "$f" && put "moved $f" <"$f"
done
[ -f ${manifestFolder}/kube-apiserver.yaml ] && echo yes | put apiserver
if command -v systemctl >/dev/null 2>&1; then
	unit=$(systemctl cat etcd.service 2>/dev/null)
	printf '%s\\n' "$unit" | put unit
	printf '%s\\n' "$unit" | sed -n 's/^EnvironmentFile=-\\{0,1\\}//p' | sed 's/%[pN]/etcd/g' | while read -r f; do
		[ -f "$f" ] && put "environment $f" <"$f"
	done
	program=$(printf '%s\\n' "$unit" | sed -n 's/^ExecStart=[-:+!|]*\\([^ ]*\\).*/\\1/p' | tail -n 1)
	case $program in */etcd) "$program" --version 2>/dev/null | put version ;; esac
fi
logs=$(ls -tr /var/log/pods/kube-system_etcd-*/etcd/*.log 2>/dev/null | tail -n 2)
[ -z "$logs" ] || tail -q -n 100 $logs 2>/dev/null | tail -c 131072 | put 'log static-pod'
timeout 3 journalctl -u etcd -n 100 -o cat --no-pager 2>/dev/null </dev/null | tail -c 131072 | put 'log systemd'
for n in k3s rke2; do
	[ -d /var/lib/rancher/$n/server/db/etcd ] && { echo yes | put $n; config /var/lib/rancher/$n/server/db/etcd/config; }
done
for n in etcdutl etcdctl; do
	command -v $n >/dev/null 2>&1 && ETCDCTL_API=3 $n version 2>/dev/null | put "tool $n"
done
command -v ctr >/dev/null 2>&1 && echo yes | put 'tool ctr'
exit 0
`;

/** Lists files and free space of a data directory, in the same format. Arguments: the directory, then certificates. */
export const dataScript = `
put() { printf '%s\\t' "$1"; base64 | tr -d '\\n'; echo; }
d=$1
shift
df -Pk "$d" 2>/dev/null | tail -n 1 | put room
for f in "$d"/member/snap/db "$d"/member/snap/*.snap "$d"/member/wal/*.wal; do
	[ -f "$f" ] && { echo "\${f#"$d"/member/}"; wc -c <"$f"; } | put file
done
for f in "$@"; do
	[ -f "$f" ] && put "certificate $f" <"$f"
done
exit 0
`;

/**
 * Sets `value` to the metric `etcd_server_has_leader`, which is 1 only with a quorum; waits for an election to finish.
 * A learner never starts an election, so it keeps its last leader without a quorum: its value is `learner` if it is still
 * connected to a peer, and otherwise empty.
 * Arguments: CA, certificate, and key, or empty, then URLs.
 */
export const leaderScript = `
ca=$1 cert=$2 key=$3
shift 3
page() {
	if command -v curl >/dev/null 2>&1; then
		curl -fs -m 5 \${ca:+--cacert "$ca"} \${cert:+--cert "$cert"} \${key:+--key "$key"} "$1/metrics"
	else
		wget -q -T 5 -t 1 -O - \${ca:+--ca-certificate="$ca"} \${cert:+--certificate="$cert"} \${key:+--private-key="$key"} "$1/metrics"
	fi
}
for n in 1 2 3 4 5; do
	value=
	for url in "$@"; do
		value=$(page "$url" | sed -n -e 's/^etcd_network_active_peers{.*} 1$/peer/p' \\
			-e 's/^etcd_server_has_leader //p' -e 's/^etcd_server_is_learner 1$/learner/p')
		[ -z "$value" ] || break
	done
	case $value in
		*peer*1*learner) value=learner ;;
		*learner) value= ;;
		*1) value=1 ;;
		*0) value=0 ;;
	esac
	[ "$value" = 0 ] || break
	sleep 1
done
`;

/** Uses the server certificate of the running etcd, which kubeadm also issues for client authentication. */
export function leaderArguments({ flags }: Pick<HostLook, 'flags'>): string[] {
	const urls = ['listen-metrics-urls', 'listen-client-urls', 'advertise-client-urls'].flatMap(
		flag => flags[flag]?.split(',') ?? [],
	);
	return [
		...['trusted-ca-file', 'cert-file', 'key-file'].map(flag => flags[flag] ?? ''),
		...urls.map(url => url.trim().replace('//0.0.0.0:', '//127.0.0.1:').replace('//[::]:', '//[::1]:')),
	];
}

export interface HostData {
	readonly freeBytes?: number;
	/** Files below `member` with their sizes in bytes. */
	readonly files: readonly { readonly path: string; readonly bytes: number }[];
	readonly certificates: readonly { readonly path: string; readonly pem: string }[];
}

export function readLook(output: string): HostLook {
	const entries = entriesOf(output);
	const first = (name: string) => entries.find(entry => entry.name === name)?.text;
	const running = entries.find(({ name }) => name.startsWith('process '));
	const process = running && {
		pid: Number(running.name.slice('process '.length)),
		argv: running.text.split('\0').filter(word => word !== ''),
	};
	const manifestIn = (kind: string) =>
		entries
			.filter(({ name, text }) => name.startsWith(kind) && etcdFlagsOf(text) !== undefined)
			.map(({ name, text }) => ({ path: name.slice(kind.length), text }))
			.map(file => ({ ...file, isLive: file.path.startsWith(`${manifestFolder}/`) }))
			.toSorted((a, b) => Number(b.isLive) - Number(a.isLive))[0];
	const manifest = manifestIn('file ') ?? (supervisorOf(first, false) === 'none' ? manifestIn('moved ') : undefined);
	const supervisor = supervisorOf(first, manifest !== undefined);
	const execStart = supervisor === 'systemd' ? etcdStartOf(first('unit') ?? '') : undefined;
	const image = manifest && /image:.*etcd:v?(\d+\.\d+\.\d+)/.exec(manifest.text)?.[1];
	const version = image ?? versionIn(supervisor === 'systemd' ? (first('version') ?? '') : '');
	const hostname = first('hostname')?.trim() ?? '';
	const exit = exitReasonIn(fatalLinesIn(first(`log ${supervisor}`) ?? ''), hostname);
	return {
		hostname,
		...(exit && { exit: { because: exit.because, line: plain(exit.line, 200) } }),
		supervisor,
		...(process && { process }),
		...(manifest && { manifest }),
		...(execStart !== undefined && { execStart }),
		flags: flagsOf(entries, supervisor, process?.argv ?? [], manifest?.text),
		...(version !== undefined && { version }),
		tools: Object.fromEntries(
			entries
				.filter(({ name }) => name.startsWith('tool '))
				.map(({ name, text }) => [name.slice('tool '.length), versionIn(text) ?? '']),
		),
		hasApiServer: first('apiserver') !== undefined,
	};
}

/** Fatal lines since the last successful start or clean stop. */
function fatalLinesIn(log: string): string[] {
	const lines = withoutSecretsIn(log).split('\n');
	const last = lines.findLastIndex(line => /ready to serve client requests|received signal; shutting down/.test(line));
	return lines
		.slice(last + 1)
		.filter(line => /"level":"(?:fatal|panic)"| C \| |panic: |flag provided but|failed to verify flags/.test(line));
}

function versionIn(text: string): string | undefined {
	return /(?<!\d)\d+\.\d+\.\d+/.exec(text)?.[0];
}

function supervisorOf(first: (name: string) => string | undefined, hasManifest: boolean): HostLook['supervisor'] {
	if (hasManifest) {
		return 'static-pod';
	}
	if (first('rke2') !== undefined || first('k3s') !== undefined) {
		return first('rke2') === undefined ? 'k3s' : 'rke2';
	}
	return (first('unit') ?? '').trim() === '' ? 'none' : 'systemd';
}

type Flags = Record<string, string>;

/** Like etcd: a configuration file replaces all flags, and flags override environment variables. */
function flagsOf(
	entries: readonly Entry[],
	supervisor: HostLook['supervisor'],
	argv: readonly string[],
	manifest: string | undefined,
): Flags {
	const texts = (kind: string) => entries.filter(({ name }) => name.startsWith(kind)).map(({ text }) => text);
	const [config] = texts('config ');
	if (config !== undefined) {
		return flagsInConfig(config);
	}
	if (supervisor === 'k3s' || supervisor === 'rke2') {
		return { 'data-dir': rancherFolder(supervisor) };
	}
	if (argv.length > 0) {
		return { ...flagsInVariables(texts('variables ').join('\n')), ...flagValues('etcd', argv.slice(1)) };
	}
	if (manifest !== undefined) {
		return { ...etcdFlagsOf(manifest) };
	}
	const [unit = ''] = texts('unit');
	const hostname = texts('hostname')[0]?.trim() ?? '';
	return withoutSpecifiers(
		{
			...flagsInUnit(unit),
			...flagsInVariables(texts('environment ').join('\n')),
			...flagValues(
				'etcd',
				splitWords(etcdStartOf(unit) ?? '')
					.slice(1)
					.map(({ text }) => text),
			),
		},
		hostname,
	);
}

/** Reads `Environment=` and the flags of a configuration file with the parsers of the linter. */
function flagsInUnit(text: string): Flags {
	return flagsIn(parseFile({ path: 'etcd.service', text }).descriptions.flatMap(({ settings }) => settings));
}

function flagsInConfig(text: string): Flags {
	return flagsIn(parseFile({ path: 'config.yaml', text }).descriptions.flatMap(({ settings }) => settings));
}

function flagsInVariables(text: string): Flags {
	return flagsIn(
		linesOf(text).flatMap(({ key, value }) => {
			const flag = flagOfVariable(key);
			return flag === undefined ? [] : [{ flag, value: /^(["'])([^]*)\1$/.exec(value)?.[2] ?? value }];
		}),
	);
}

function flagsIn(settings: readonly { readonly flag: string; readonly value?: string }[]): Flags {
	return Object.fromEntries(settings.flatMap(({ flag, value }) => (value === undefined ? [] : [[flag, value]])));
}

/** Expands the specifiers that Debian's unit uses. */
function withoutSpecifiers(flags: Flags, hostname: string): Flags {
	const specifiers: Readonly<Record<string, string>> = { '%H': hostname, '%p': 'etcd', '%N': 'etcd', '%%': '%' };
	return Object.fromEntries(
		Object.entries(flags).map(([name, value]) => [
			name,
			value.replace(/%[HpN%]/g, found => specifiers[found] ?? found),
		]),
	);
}

export function readData(output: string): HostData {
	const entries = entriesOf(output);
	const available = entries
		.find(({ name }) => name === 'room')
		?.text.trim()
		.split(/\s+/)[3];
	return {
		...(available !== undefined && /^\d+$/.test(available) && { freeBytes: Number(available) * 1024 }),
		files: entries
			.filter(({ name }) => name === 'file')
			.flatMap(({ text }) => {
				const [path = '', bytes = ''] = text.trim().split('\n');
				// Only names used by etcd are copied, because the name becomes a local path.
				return isOfEtcd(path) ? [{ path, bytes: Number(bytes.trim()) }] : [];
			}),
		certificates: entries
			.filter(({ name }) => name.startsWith('certificate '))
			.map(({ name, text }) => ({ path: name.slice('certificate '.length), pem: text })),
	};
}

function isOfEtcd(path: string): boolean {
	return /^(wal\/[0-9a-f]{16}-[0-9a-f]{16}\.wal|snap\/[0-9a-f]{16}-[0-9a-f]{16}\.snap|snap\/db)$/.test(path);
}

interface Entry {
	readonly name: string;
	readonly text: string;
}

function entriesOf(output: string): Entry[] {
	return output.split('\n').flatMap(line => {
		const tab = line.indexOf('\t');
		return tab < 0 ? [] : [{ name: line.slice(0, tab), text: decode(line.slice(tab + 1)) }];
	});
}

function decode(base64: string): string {
	return new TextDecoder().decode(Uint8Array.from(atob(base64), char => char.charCodeAt(0)));
}
