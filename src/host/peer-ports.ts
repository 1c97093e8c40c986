/**
 * Prints each URL of its arguments at which something accepts connections, also if it then rejects the request or TLS fails. The
 * exit codes that are left out mean no name, no connection or no response.
 */
export const openPeersScript = `
for url in "$@"; do
	if command -v curl >/dev/null 2>&1; then
		{ curl -q -sgk --noproxy '*' -m 5 -o /dev/null "$url/version"; case $? in 0 | 35 | 52 | 55 | 56) echo "$url" ;; esac; } &
	else
		{ wget -q --no-proxy -T 5 -t 1 -O /dev/null "$url/version" 2>/dev/null; case $? in 0 | 5 | 7 | 8) echo "$url" ;; esac; } &
	fi
done
wait`;

/** Fails, and prints them, if some of the URLs accept connections. */
export const noOpenPeerScript = `open=$(${openPeersScript})
[ -z "$open" ] || { echo $open; exit 1; }`;
