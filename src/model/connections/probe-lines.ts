/**
 * The tests between hosts connect from these ports, so that the lines which servers log about them can be recognized. They are
 * the end of Linux's default range, which firewalls allow for replies.
 */
export const probePorts = { first: 60_744, last: 60_999 } as const;

const rejection = /(?:rejected connection.*?(?:"remote-addr": ?"|from ")|TLS handshake error from )[^"\s]*:(\d+)\b/;

/** Whether a server logged this line about a test of Quorum. Such a line is no evidence. */
export function isLineOfProbe(line: string): boolean {
	const port = Number(rejection.exec(line)?.[1]);
	return port >= probePorts.first && port <= probePorts.last;
}
