import { isIP } from 'node:net';
import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { TlsRequest } from '../access.ts';
import { ProbeError } from '../request-failure.ts';
import { describeAlert } from '../tls-alerts.ts';

/** Credentials on a host: PEM files, or a kubeconfig that contains them. */
export type RemoteIdentity =
	| {
			readonly caFile?: string | undefined;
			readonly certFile?: string | undefined;
			readonly keyFile?: string | undefined;
	  }
	| { readonly kubeconfig: string };

/** A shell function that prints a field of the first cluster or user of a kubeconfig, embedded or from its file. */
export const kubeconfigField = String.raw`
value() { sed -n "s/^[ -]*$2: *//p" "$1" | head -n 1 | tr -d "\"'\r"; }
field() {
	data=$(value "$1" "$2-data")
	if [ -n "$data" ]; then printf %s "$data" | base64 -d; else (cd "$(dirname "$1")" && cat "$(value "$1" "$2")"); fi
}`;

/** What a script prints on standard error when it has a TCP connection. The words are those of `openssl s_client -state`. */
export const connectedMark = 'SSL_connect:';

/**
 * Joins its standard streams to a TCP or TLS connection. `timeout` ends a client whose server hangs, because that client does not
 * notice the end of its input. `dd` passes on each part at once; the `cat` of BusyBox holds it back.
 * `openssl` sends only the first certificate of a file, so it gets the others as the chain.
 */
const script = String.raw`${kubeconfigField}
export LC_ALL=C
kind=$1 host=$2 port=$3 kubeconfig=$4 certificate=$5
shift 5
limit=; command -v timeout >/dev/null && limit='timeout 120'
[ "$kind" != tcp ] || exec $limit bash --norc -c 'exec 3<>"/dev/tcp/$1/$2" 4<&0 || exit; echo "$3" >&2; exec 2>/dev/null
	dd bs=65536 <&3 & a=$!; dd bs=65536 <&4 >&3 & b=$!; wait -n; kill $a $b' bash "$host" "$port" ${connectedMark}
chain=$(if [ "$kind" = files ]; then cat -- "$certificate"; else field "$kubeconfig" client-certificate; fi 2>/dev/null |
	awk '/^-----BEGIN/ { on = /BEGIN CERTIFICATE/ && count++ } on')
[ -z "$chain" ] || { exec 3< <(printf '%s\n' "$chain"); set -- "$@" -cert_chain /dev/fd/3; }
[ "$kind" != files ] || exec $limit openssl s_client "$@"
exec $limit openssl s_client "$@" -CAfile <(field "$kubeconfig" certificate-authority) \
	-cert <(field "$kubeconfig" client-certificate) -key <(field "$kubeconfig" client-key)`;

/** The command that connects from a host. It writes no file, and the private key goes only to `openssl` on that host. */
export function tunnelCommand(
	host: string,
	port: number,
	identity: RemoteIdentity,
	tls: TlsRequest | undefined,
): string[] {
	const start = ['bash', '--norc', '-c', script, 'bash'];
	if (tls === undefined) {
		return [...start, 'tcp', host, String(port), '', ''];
	}
	const { serverName, protocol } = tls;
	const options = [
		...['-connect', `${isIP(host) === 6 ? `[${host}]` : host}:${port}`, '-alpn', protocol],
		// An encrypted key fails instead of asking for its passphrase.
		...['-brief', '-nocommands', '-state', '-verify_return_error', '-pass', 'pass:'],
		// As in Go, each certificate in the CA file is trusted, also an intermediate one without its root.
		'-partial_chain',
		...(isIP(serverName) === 0 ? ['-servername', serverName, '-verify_hostname'] : ['-verify_ip']),
		serverName,
	];
	if ('kubeconfig' in identity) {
		return [...start, 'kubeconfig', host, String(port), identity.kubeconfig, '', ...options];
	}
	const files = { '-CAfile': identity.caFile, '-cert': identity.certFile, '-key': identity.keyFile };
	const given = Object.entries(files).flatMap(([option, path]) => (path === undefined ? [] : [option, path]));
	return [...start, 'files', host, String(port), '', identity.certFile ?? '', ...options, ...given];
}

/** A failure of the tunnel, which shows nothing about the server. */
export function tunnelFailure(name: string, reason: string): ProbeError {
	return new ProbeError('etcd', t('Quorum could not connect from {0}: {1}', name, reason), 'omitted');
}

/** Why the command did not connect, according to its standard error. */
export function connectFailure(name: string, host: string, stderr: string): ProbeError {
	const unresolved =
		/Name or service not known|failure in name resolution|No address associated|Name does not resolve/.exec(stderr);
	if (unresolved) {
		return new ProbeError('dns', t('Cannot resolve host name {0}: {1}', host, unresolved[0]));
	}
	const code = Object.entries(connectErrors).find(([words]) => stderr.includes(words))?.[1];
	return code === undefined
		? tunnelFailure(name, wholeMessage(stderr.trim().split('\n')[0] ?? '') || t('ssh exited without an error message.'))
		: new ProbeError('tcp', t('The TCP connection failed: {0}', `connect ${code} ${host}`));
}

/** The codes of Node.js, which checks know, by the words of the C library. */
const connectErrors: Readonly<Record<string, string>> = {
	'Connection refused': 'ECONNREFUSED',
	'No route to host': 'EHOSTUNREACH',
	'Network is unreachable': 'ENETUNREACH',
	'Connection timed out': 'ETIMEDOUT',
};

/** Why TLS ended, according to the standard error of `openssl`; undefined if the server only closed the connection. */
export function tlsFailure(stderr: string): ProbeError | undefined {
	const untrusted = /^verify error:num=\d+:(.*)$/m.exec(stderr)?.[1];
	if (untrusted !== undefined) {
		return new ProbeError(
			'tls',
			t('The TLS handshake failed: {0}', t('server certificate: {0}', wholeMessage(untrusted))),
		);
	}
	const alert = /alert read:fatal:(.*)$/m.exec(stderr)?.[1];
	if (alert !== undefined) {
		const words = wholeMessage(alert);
		const refusal = t('The server rejected the client certificate of this host. ({0})', words);
		return new ProbeError('tls', describeAlert(`alert ${words}`, true) ?? refusal);
	}
	return /wrong version number|packet length too long/.test(stderr)
		? new ProbeError('tls', t('The server does not use TLS on this port: use an http:// endpoint.'), 'no-tls')
		: undefined;
}
