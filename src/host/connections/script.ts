import { probePorts } from '../../model/connections/probe-lines.ts';
import type { HostService } from '../../model/host.ts';
import { putFunction } from '../host-facts.ts';
import type { Target } from './targets.ts';

/** More than a jumbo frame has. */
const paddingBytes = 9500;

/**
 * Answers a question for `stateScript`. `connect` sends GET for a small page, then with a large header for a large page, on one
 * connection. A key in a kubeconfig reaches curl through a pipe. Nothing of a page is printed but the words that identify its server.
 */
export const connectScript = String.raw`
${putFunction}
q="$2 $3"
[ "$2" != listeners ] || { out=$(ss -ltnp) && printf '%s\n' "$out" | put "$q"; exit 0; }
command -v curl >/dev/null || { echo exit=127 | put "$q"; exit 0; }
set -f; IFS='|'; set -- $3; unset IFS
seconds=$1 limit=$2 small=$3 large=$4 config=$5 ca=$6 cert=$7 key=$8
value() { sed -n "s/^[ -]*\"*$1\"*: *[\"']*\([^\"', ]*\).*/\1/p" "$config" | tr -d '\r' | head -n 1; }
part() {
	[ -n "$config" ] || return 0
	if [ -n "$(value "$1-data")" ]; then value "$1-data" | base64 -d; else (cd "$(dirname "$config")" && cat -- "$(value "$1")"); fi
}
[ -z "$config" ] || { ca=/dev/fd/3; [ -z "$cert" ] || cert=/dev/fd/4 key=/dev/stdin; }
set -- -g --noproxy '*' --http1.1 --path-as-is --local-port ${probePorts.first}-${probePorts.last} -m "$seconds" \
	-w '\nresult=%{http_code} %{time_connect} %{time_total}\n'
if [ -n "$ca" ]; then set -- "$@" --cacert "$ca"; else set -- "$@" -k; fi
[ -z "$cert" ] || set -- "$@" --cert "$cert" --key "$key" --pass none
pad=$(printf '%0${paddingBytes}d' 0)
case $large in
'') set -- "$@" --url "$small" ;;
header) set -- "$@" -H "X-Padding: $pad" --url "$small" ;;
*=) set -- "$@" --url "$small" --next "$@" -o /dev/null -H 'Connection: close' --url "$large$pad" ;;
*) set -- "$@" --url "$small" --next "$@" -o /dev/null -H 'Connection: close' -H "X-Padding: $pad" --url "$large" ;;
esac
part certificate-authority | { part client-certificate | { part client-key |
	timeout "$limit" curl -q -sSvN --fail-early "$@" 2>&1; echo "exit=$?"; } 4<&0; } 3<&0 |
	grep -aoE '^(\* +(Trying|Connected to|ALPN|Immediate connect fail|connect to) |curl: |result=|exit=).*|^> GET|"(etcdserver|gitVersion)"' |
	cut -c 1-300 | head -n 40 | put "$q"
exit 0
`;

/** etcd has no large page that is cheap. It redirects a path that is not clean, and repeats the query in its reply. */
const etcdPages = ['/version', '/./version?padding='] as const;

const pages: Readonly<Record<HostService, readonly [small: string, large: string]>> = {
	'etcd-peer': etcdPages,
	'etcd-client': etcdPages,
	endpoint: ['/version', '/api/v1'],
	'api-server': ['/version', '/api/v1'],
	// Another page needs another permission, for which the kubelet would wait for the API server.
	kubelet: ['/healthz', '/healthz'],
};

/** curl does not keep its own limit while it resolves a name, so it is ended this much later. */
export const overtimeMs = 300;

export const listenersQuestion = 'listeners now';

/** Undefined if a path has a character that separates the fields, or that curl reads as the start of a passphrase. */
export function writeQuestion({ service, url, credentials }: Target, limitMs: number): string | undefined {
	const { kubeconfig = '', ca = '', cert = '', key = '' } = credentials;
	const files = [kubeconfig, ca, cert, key];
	const fields = [...writeLimits(limitMs), ...pages[service].map(page => url + page), ...files];
	return /[|:\p{Cc}\u2028\u2029]/u.test(files.join('')) || url.includes('|')
		? undefined
		: `connect ${fields.join('|')}`;
}

/** A small and a large request without TLS to a port with TLS. A server rejects the first bytes that reach it. */
export function writePlainQuestions({ url }: Target, limitMs: number): [small: string, large: string] {
	const { hostname, port } = new URL(url);
	const small = `connect ${[...writeLimits(limitMs), `http://${hostname}:${port || 443}/`].join('|')}`;
	return [small, `${small}|header`];
}

function writeLimits(limitMs: number): string[] {
	return [limitMs, limitMs + overtimeMs].map(ms => (ms / 1000).toFixed(2));
}
