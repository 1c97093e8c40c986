import type { KubeObject } from '../model/kubernetes.ts';

/** The second API of Events. It has the same objects as the core group, where they are stored. */
export const eventGroup = 'events.k8s.io';

const renamed: readonly (readonly [core: string, grouped: string])[] = [
	['message', 'note'],
	['involvedObject', 'regarding'],
	['reportingComponent', 'reportingController'],
	['source', 'deprecatedSource'],
	['firstTimestamp', 'deprecatedFirstTimestamp'],
	['lastTimestamp', 'deprecatedLastTimestamp'],
	['count', 'deprecatedCount'],
];
const groupedNames = new Map(renamed);
const coreNames = new Map(renamed.map(([core, grouped]) => [grouped, core]));

export function groupedEvent(core: KubeObject): KubeObject {
	return converted(core, `${eventGroup}/v1`, groupedNames);
}

export function coreEvent(grouped: KubeObject): KubeObject {
	return converted(grouped, 'v1', coreNames);
}

function converted(event: KubeObject, apiVersion: string, names: ReadonlyMap<string, string>): KubeObject {
	const fields = Object.entries(event)
		.filter(([, value]) => value !== '')
		.map(([name, value]) => [names.get(name) ?? name, value]);
	return { ...Object.fromEntries(fields), apiVersion, kind: event.kind, metadata: event.metadata };
}
