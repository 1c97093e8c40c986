import { eventOf } from '../../kubernetes/events/events.ts';
import { groupOf } from '../../model/anchor.ts';
import { textOf, type KubeObject } from '../../model/kubernetes.ts';
import { compareDetail, type SavedObject } from '../saved.ts';

export function briefOf(saved: SavedObject): KubeObject {
	return saved.brief ?? saved.object;
}

/** Each object once: the copy with the most detail, and of those the newest. */
export function joinObjects(all: readonly SavedObject[]): SavedObject[] {
	const best = new Map<string, SavedObject>();
	for (const each of all) {
		const key = identify(each);
		const other = best.get(key);
		if (!other || (compareDetail(each, other) || compareVersion(each, other)) >= 0) {
			best.set(key, each);
		}
	}
	const events = [...best.values()].filter(each => each.detail === 'whole' && briefOf(each).kind === 'Event');
	const hasRebuilt = all.some(({ detail }) => detail !== 'whole');
	for (const { object } of hasRebuilt ? events : []) {
		best.delete(identifyEvent(object));
	}
	return [...best.values()];
}

/** Equal without resource versions: then the copy that was printed later wins. */
function compareVersion(a: SavedObject, b: SavedObject): number {
	const versionOf = (each: SavedObject): number => Number(textOf(briefOf(each), 'metadata', 'resourceVersion'));
	return versionOf(a) - versionOf(b) || 0;
}

function identify(saved: SavedObject): string {
	const object = briefOf(saved);
	const { apiVersion, kind, metadata } = object;
	return kind === 'Event' && saved.detail !== 'whole'
		? identifyEvent(object)
		: [groupOf(apiVersion), kind, metadata.namespace, metadata.name].join('/');
}

/** `kubectl describe` and tables do not print the name of an event. */
function identifyEvent(event: KubeObject): string {
	const { object, reason, message } = eventOf(event);
	return [object.kind, object.namespace, object.name, reason, message.trim()].join('\n');
}
