import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { eventOf, type KubeEvent } from '../../kubernetes/events/events.ts';
import { groupOf } from '../../model/anchor.ts';
import type { ObjectReference } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';

/** Quorum default. */
const maxEvents = 500;
/** Fits an editor beside the sidebar. */
const words = /\S.{0,95}(?=\s|$)|\S{96}/g;

/** The events of one object, the newest first. Throws `ExpectedError`. */
export async function readObjectEvents(
	{ lists }: ReadableCluster,
	{ apiVersion, kind, namespace, name }: ObjectReference,
	signal: AbortSignal,
): Promise<KubeEvent[]> {
	const fieldSelector = `involvedObject.kind=${kind},involvedObject.name=${name.replace(/[\\,=]/g, '\\$&')}`;
	const query = { fieldSelector, ...(namespace !== undefined && { namespace }) };
	const { objects } = await lists.all(kubernetesResources.kubeEvents, signal, query);
	// The kubelet reports the events of its node without an API version.
	return objects
		.map(eventOf)
		.filter(({ object }) => object.apiVersion === '' || groupOf(object.apiVersion) === groupOf(apiVersion))
		.sort((a, b) => b.last - a.last);
}

/** For each event, a line that starts with its reason, and then its message. */
export function formatEvents(events: readonly KubeEvent[], formatTime: (ms: number) => string): string[] {
	const lines = events.slice(0, maxEvents).flatMap(({ reason, type, count, first, last, source, node, message }) => {
		const when =
			count > 1 ? t('{0}, {1} {1|time|times} since {2}', formatTime(last), count, formatTime(first)) : formatTime(last);
		const head = [reason, type, when, source && node ? t('{0} on {1}', source, node) : source];
		const body = wholeMessage(message).match(words) ?? [];
		return [wholeMessage(head.filter(part => part !== '').join('   ')), ...body.map(line => `    ${line}`), ''];
	});
	return events.length > maxEvents
		? [...lines, t('{0} older events are not shown.', events.length - maxEvents)]
		: lines;
}
