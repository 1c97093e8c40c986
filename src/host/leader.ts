import { Message } from '../base/formats/protobuf.ts';
import { calls } from '../etcd/client/calls.ts';
import type { Status } from '../model/facts.ts';
import { putFunction } from './host-facts.ts';
import type { EtcdSetup } from './etcd-setup.ts';
import { hostPathOf } from './paths.ts';

/** Defines `page URL [PATH]`, which prints a page of a member, by default its metrics. Takes CA, certificate, and key from the arguments. */
const pageFunction = `
ca=$1 cert=$2 key=$3
shift 3
page() {
	if command -v curl >/dev/null 2>&1; then
		curl -q -fsg --noproxy '*' -m 5 \${ca:+--cacert "$ca"} \${cert:+--cert "$cert"} \${key:+--key "$key"} "$1\${2:-/metrics}"
	else
		wget -q --no-proxy -T 5 -t 1 -O - \${ca:+--ca-certificate="$ca"} \${cert:+--certificate="$cert"} \${key:+--private-key="$key"} "$1\${2:-/metrics}"
	fi
}`;

/**
 * Sets `value` to the metric `etcd_server_has_leader`, which is 1 only with a quorum, and `url` to the URL that served it. Both are
 * empty if etcd does not respond. Asks all URLs at once, so that an etcd that hangs costs one timeout.
 * A learner never starts an election, so it keeps its last leader without a quorum: its value is `learner` if it is still
 * connected to a peer, and otherwise empty.
 */
const askFunction = `${pageFunction}
ask() {
	answers=$(for url in "$@"; do
		{
			value=$(page "$url" | sed -n -e 's/^etcd_network_active_peers{.*} 1$/peer/p' \\
				-e 's/^etcd_server_has_leader //p' -e 's/^etcd_server_is_learner 1$/learner/p')
			case $value in
				*peer*1*learner) echo "learner $url" ;;
				*learner) ;;
				*1) echo "1 $url" ;;
				*0) echo "0 $url" ;;
			esac
		} &
	done)
	first=$({ echo "$answers" | grep '^1 ' || echo "$answers"; } | head -n 1)
	value=\${first%% *} url=\${first#* }
}`;

/** Fails if the member has a leader now. Arguments: CA, certificate, and key, or empty, then URLs. */
export const noLeaderScript = `${askFunction}
ask "$@"
[ "$value" != 1 ]`;

/** Sets `value` as `ask` does, and waits for an election to finish. Arguments: as for `noLeaderScript`. */
export const leaderScript = `${askFunction}
ask "$@"
for n in 1 2 3 4; do
	[ "$value" = 0 ] || break
	sleep 1
	ask "$url"
done
`;

/** Defines `status URL`, which prints the gRPC response to Status as hexadecimal bytes. The request is an empty message. */
const statusFunction = `
status() {
	printf '\\0\\0\\0\\0\\0' | curl -q -fsg --noproxy '*' -m 5 \${ca:+--cacert "$ca"} \${cert:+--cert "$cert"} \${key:+--key "$key"} \\
		--http2-prior-knowledge -H 'content-type: application/grpc' --data-binary @- "$1${calls.status.path}" 2>/dev/null | od -An -v -tx1
}`;

/**
 * Asks all URLs at once, and prints the lines for `memberStateOf` and `parseStatusDump`: a client port can serve only gRPC,
 * and authentication can protect Status. Arguments: as for `leaderScript`.
 */
export const membersScript = `${putFunction}${pageFunction}${statusFunction}
for url in "$@"; do
	echo "$(page "$url" | grep -E '^etcd_server_(id|has_leader|is_learner)[ {]' | put "metrics $url")" &
	echo "$(status "$url" | put "status $url")" &
done
wait
`;

/** Prints each URL whose health check passes, which takes a linearizable read. Arguments: as for `leaderScript`. */
export const readsScript = `${pageFunction}
for url in "$@"; do
	page "$url" '/health?exclude=NOSPACE' | grep -q '"health": *"true"' && echo "$url" &
done
wait
`;

/** Uses the server certificate of the running etcd, which kubeadm also issues for client authentication. */
export function leaderArguments(setup: Pick<EtcdSetup, 'flags' | 'mounts'>): string[] {
	const urls = [
		'listen-metrics-urls',
		'listen-client-http-urls',
		'listen-client-urls',
		'advertise-client-urls',
	].flatMap(flag => setup.flags[flag]?.split(',') ?? []);
	return [
		...tlsFilesOf(setup, ['trusted-ca-file', 'cert-file', 'key-file']),
		...urls.map(url => url.trim().replace('//0.0.0.0:', '//127.0.0.1:').replace('//[::]:', '//[::1]:')),
	];
}

/** The files of these flags on the host; empty for one that is not set. */
export function tlsFilesOf(setup: Pick<EtcdSetup, 'flags' | 'mounts'>, flags: readonly string[]): string[] {
	return flags.map(flag => setup.flags[flag]).map(path => (path ? (hostPathOf(setup, path) ?? path) : ''));
}

/** What a voter says about itself. */
export interface MemberState {
	readonly id: string | undefined;
	readonly hasLeader: boolean;
}

/** From a page of metrics; undefined if it is not that of a voter. */
export function memberStateOf(metrics: string): MemberState | undefined {
	const leader = /^etcd_server_has_leader ([01])$/m.exec(metrics)?.[1];
	const id = /^etcd_server_id\{server_id="(\w+)"\} 1$/m.exec(metrics)?.[1];
	return leader === undefined || /^etcd_server_is_learner 1$/m.test(metrics)
		? undefined
		: { id, hasLeader: leader === '1' };
}

/** Undefined for a learner. */
export function voterState({ memberId, leaderId, isLearner }: Status): MemberState | undefined {
	return isLearner ? undefined : { id: memberId, hasLeader: leaderId !== '0' };
}

/** A flag for compression and the length precede a gRPC message. */
const grpcPrefixBytes = 5;

/** From the output of `status` in `membersScript`; undefined if it is not the status of a voter. */
export function parseStatusDump(dump: string): MemberState | undefined {
	const bytes = Uint8Array.from(dump.match(/[\da-f]{2}/g) ?? [], byte => parseInt(byte, 16));
	try {
		return voterState(calls.status.read(new Message(bytes.subarray(grpcPrefixBytes))));
	} catch (error) {
		if (error instanceof RangeError) {
			return undefined;
		}
		throw error;
	}
}
