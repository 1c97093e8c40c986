import { wholeMessage } from '../../base/whole-message.ts';
import { lineCleaner } from '../../base/secrets.ts';
import type { EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { apiCalls } from '../../kubernetes/client/calls.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';

const maxLines = 1000;

/** The end of the log of an etcd pod, without secrets and control characters. */
export async function readMemberLog({ client }: OpenCluster, pod: EtcdPod, signal: AbortSignal): Promise<string> {
	const { text } = await client.text(apiCalls.log(pod.namespace, pod.name, 'etcd', maxLines, false), signal);
	const clean = lineCleaner();
	return text
		.split('\n')
		.map(line => wholeMessage(clean(line)))
		.join('\n');
}
