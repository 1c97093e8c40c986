import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { ApiError } from '../../kubernetes/client/api-client.ts';
import { apiCalls } from '../../kubernetes/client/calls.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { pollTail, type LogSource } from './log-source.ts';

/** Without `enableSystemLogQuery`, a kubelet lists /var/log. With it, it says if it finds no service named kubelet. */
const notALog = /^\s*(?:<!doctype html>|<pre>|options present and query resolved|log not found|-- No entries --|$)/i;

/** The log of a kubelet through the API server. `cluster` returns the current connection, or throws `ExpectedError`. */
export function openKubeletLog(cluster: () => OpenCluster, node: string, previous: boolean): LogSource {
	const notOffered = () => new ExpectedError(t('The kubelet of {0} does not offer its log to the API server.', node));
	return pollTail(
		async (lines, signal) => {
			const { text } = await cluster()
				.client.text(apiCalls.kubeletLog(node, lines, previous), signal)
				.catch((error: unknown) => {
					const status = error instanceof ApiError ? error.status : 0;
					// No role is proposed, because this permission also allows commands in all containers of the node.
					if (status === 403) {
						throw new ExpectedError(t('Requires permission to {0} {1}.', 'get', 'nodes/proxy'));
					}
					throw status === 405 ? notOffered() : error;
				});
			if (notALog.test(text)) {
				throw notOffered();
			}
			return { origin: t('the kubelet of {0}', node), text };
		},
		{ previous, retries: true },
	);
}
