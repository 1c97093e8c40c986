import { t } from '../base/localize.ts';

/** Why a member does not run, and what to do first. */
export interface ExitReason {
	/** Completes a sentence that begins with the member's name. */
	readonly because: string;
	readonly action: string;
	/** The cure is to remove the member and add it again. */
	readonly needsReplacement?: true;
}

/** A pattern of a log line, and the reason that it shows. `found` are the groups of the pattern. */
export type KnownExit = readonly [pattern: RegExp, say: (name: string, ...found: string[]) => ExitReason];

const replace = (name: string) =>
	t(
		'If the other members have quorum, run `quorum member replace NAME` for {0}. Its plan moves the data directory aside.',
		name,
	);

/** Source: messages of etcd 3.4 to 3.7 and of Go's `flag`, `net`, `crypto/x509` and `syscall`. Most specific first. */
const reasons: readonly KnownExit[] = [
	[
		// A new data directory already has one entry for each member in --initial-cluster.
		/tocommit\(\d+\) is out of range \[lastIndex\(\d{2}/,
		name => ({ because: t('{0} was started with old data', name), action: replace(name), needsReplacement: true }),
	],
	[
		/tocommit\(\d+\) is out of range|has already been bootstrapped|raft log corrupted, truncated, or lost/,
		name => ({
			because: t('{0} has lost its data directory', name),
			needsReplacement: true,
			action: t(
				'{0} If a majority has lost its data, start no member with an empty data directory: its vote can lose acknowledged writes.',
				replace(name),
			),
		}),
	],
	[
		/permanently removed from the cluster|data-dir used by this member must be removed/,
		name => ({
			because: t('{0} was removed from the cluster', name),
			action: t(
				'Stop it, and keep its data: if another member was started with --force-new-cluster, only this one may have all of it. Compare with a snapshot of the cluster: `quorum inspect PATH diff OTHER`. To use it again, move its data directory aside, and run `quorum member add NAME PEER-URL`.',
			),
		}),
	],
	[
		/invalid downgrade; server version is lower than determined cluster version/,
		name => ({
			because: t('{0} runs an older etcd version than the cluster', name),
			action: t('Start {0} with the version of the other members.', name),
		}),
	],
	[
		// Observed: etcd 3.6 with the data of 3.4.
		/removed all voters/,
		name => ({
			because: t('{0} cannot use its data with this etcd version', name),
			action: t('Start {0} with its previous version again, and upgrade by one minor version at a time.', name),
		}),
	],
	[
		/found data inconsistency with peers/,
		name => ({
			because: t('the data of {0} differs from the data of its peers', name),
			needsReplacement: true,
			action: t(
				'Keep its data directory, and compare it with a snapshot of another member: `quorum inspect PATH diff OTHER`. The majority may be the side that lost data. If it has all data, run `quorum member replace NAME` for {0}.',
				name,
			),
		}),
	],
	[
		// `fault` is an error of Go: the database file is shorter than its memory map.
		/(?:crc mismatch|wal: .*corrupt|invalid database|failed to find database snapshot|^fault$|panic: .*(?:page|freelist|meta))/i,
		name => ({
			because: t('the data directory of {0} is damaged', name),
			needsReplacement: true,
			action: t(
				'If the other members have quorum, run `quorum member replace NAME`. Otherwise, keep these files, and run `quorum recover assess --hosts hosts.json`.',
			),
		}),
	],
	[
		/no space left on device/,
		name => ({
			because: t('the disk of {0} is full', name),
			action: t('Free space on the file system of the data directory. Do not delete files in the data directory.'),
		}),
	],
	[
		/flag provided but not defined: -([\w-]+)/,
		(name, flag = '') => ({
			because: t('{0} does not start: etcd has no flag "{1}"', name, flag),
			action: t('Correct or remove the flag in the manifest of {0}.', name),
		}),
	],
	[
		/peer endpoint.*remote error: tls: (?:bad|expired|unknown) certificate/,
		name => ({
			because: t('the other members reject the peer certificate of {0}', name),
			action: t(
				'Compare its CA and dates with those of the other members: `openssl x509 -noout -issuer -dates -in FILE`. Then issue a new one. etcd loads it without a restart.',
			),
		}),
	],
	[
		/cluster ID mismatch/,
		name => ({
			because: t('{0} and one of its peers belong to different clusters', name),
			action: t(
				'Find the member with another cluster ID: `quorum diagnose --endpoints URLS`, with the client URLs of all members. Save a snapshot of both clusters, and compare them with `quorum inspect PATH diff OTHER`. In the cluster that has all data, run `quorum member replace NAME`.',
			),
		}),
	],
	[
		/client endpoint.*certificate has expired/,
		name => ({
			because: t('{0} rejects clients with an expired certificate', name),
			action: t(
				'Renew the client certificates, such as apiserver-etcd-client.crt of kubeadm: `kubeadm certs renew all`.',
			),
		}),
	],
	[
		/certificate has expired or is not yet valid|expired certificate/,
		name => ({
			because: t('a certificate between {0} and its peers has expired', name),
			action: t(
				'Renew the certificates (with kubeadm: `kubeadm certs renew all` on each node). etcd loads them without a restart. Restart the other static pods on one node at a time.',
			),
		}),
	],
	[
		/listen tcp ([^ ]+): bind: (?:address already in use|cannot assign requested address)/,
		(name, address = '') => ({
			because: t('{0} cannot listen on {1}', name, address),
			action: t('Check which process uses {0} (`ss -ltnp`), and whether the host has this address.', address),
		}),
	],
	[
		/couldn't find local name|member count is unequal|no match found for existing member|--initial-cluster has|could not retrieve cluster information from the given URLs/,
		name => ({
			because: t('--initial-cluster of {0} does not match the cluster', name),
			action: t(
				'Set --initial-cluster, --name and --initial-advertise-peer-urls of {0} as `etcdctl member list` shows them.',
				name,
			),
		}),
	],
	[
		/open ([^ :]+): (no such file or directory|permission denied)/,
		(name, path = '', error = '') => ({
			because: t('{0} cannot read {1}: {2}', name, path, error),
			action: t('Check that the file exists, is mounted into the pod, and can be read by etcd.'),
		}),
	],
];

/** The reason in the last lines of a member's log; undefined if no line is a known reason. */
export function exitReasonIn(
	lines: readonly string[],
	name: string,
	known: readonly KnownExit[] = reasons,
): (ExitReason & { readonly line: string }) | undefined {
	for (const [pattern, say] of known) {
		const line = lines.findLast(each => pattern.test(each));
		if (line !== undefined) {
			return { ...say(name, ...(pattern.exec(line)?.slice(1) ?? [])), line };
		}
	}
	return undefined;
}
