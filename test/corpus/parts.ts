import { scenarios } from '../cluster/scenarios.ts';
import { keptFolder, listDrills, readDrill } from '../drills/store.ts';
import { readGroup, readScenario, recordingGroups } from '../support/recordings.ts';
import type { Input } from './invariant.ts';

/** Each part has a test file of its name, and so a process. Split one that takes much longer than the others. An input is in the first part that matches. */
const patterns = {
	'etcd-drills': /^drill\/etcd/,
	'kubeadm-drills': /^drill\//,
	'object-recordings': /^recording\/(?:objects|workloads|cluster-api)\b/,
	'node-recordings': /^recording\/(?:nodes|running|leads)\b/,
	'other-recordings': /^recording\//,
};

export type Part = keyof typeof patterns;
export const parts = Object.keys(patterns) as Part[];

/** For the name of an input or of its group, and for its row. */
export function findPart(name: string): Part | undefined {
	return parts.find(part => patterns[part].test(name));
}

/** What one test judges: a recording, or all accesses of a drill. */
export interface Sample {
	readonly name: string;
	read(): Input[];
}

function readAccesses(name: string): Input[] {
	const drill = readDrill(keptFolder, name);
	return Object.entries(drill.evidence).map(([access, evidence]) => ({
		name: `drill/${name}/${access}`,
		evidence,
		drill,
		access,
	}));
}

/** A scenario of the kubeadm lab is also judged with its manifests and certificates. */
function readWithFiles(name: string, recording: string): Input[] {
	const { 'recording.json': _recording, ...files } = name in scenarios ? readScenario(name) : {};
	const alone = { name: `recording/${name}`, evidence: { recording } };
	const withFiles = { name: `recording/${name} with its files`, evidence: { recording, files } };
	return Object.keys(files).length > 0 ? [alone, withFiles] : [alone];
}

export function listSamples(part: Part): Sample[] {
	const drills = listDrills(keptFolder).filter(name => findPart(`drill/${name}`) === part);
	const recordings = recordingGroups.filter(group => findPart(`recording/${group}`) === part).flatMap(readGroup);
	return [
		...drills.map(name => ({ name: `drill/${name}`, read: () => readAccesses(name) })),
		...recordings.map(([name, text]) => ({ name: `recording/${name}`, read: () => readWithFiles(name, text) })),
	];
}
