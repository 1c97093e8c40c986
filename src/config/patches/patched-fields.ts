import { removed } from '../../base/secrets.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { rootOf, type Site } from '../analysis/config-tree.ts';
import type { Configuration } from '../kubeadm/configuration.ts';
import type { StaticPod } from '../kubeadm/static-pods.ts';
import type { Value } from '../kubeadm/value.ts';
import { findInPatch, findPatched } from './apply-patches.ts';
import { listFields } from './manifest.ts';

export interface PatchedField {
	readonly name: string;
	/** A removed field has the text `null`. */
	readonly value: Value;
}

/** The command line and the variables of another container. */
const canBeSecret = /\]\.(?:command\[|args\[|env\[[^[\]]+\]\.value$)/;

/** What `StaticPod` has of kubeadm's container. */
const ofContainer =
	/^(?:image|name|(?:command|args)\[\d+\]|env\[.*\]\.(?:name|value)|volumeMounts\[.*\]\.(?:name|mountPath|readOnly)|\w+Probe\.httpGet\.(?:host|path|port|scheme))$/;

/** The fields that patches change and `pod` does not have, such as resources. Undefined without patches. */
export function listPatchedFields(configuration: Configuration, pod: StaticPod): PatchedField[] | undefined {
	const patched = findPatched(configuration, pod.name);
	if (!patched?.result) {
		return patched && [];
	}
	const origins = new Map<string, Site>();
	const first = readFields(patched.before, pod.name);
	let last = first;
	for (const { site, after } of patched.steps) {
		const fields = readFields(after, pod.name);
		for (const [name, field] of new Map([...last, ...fields])) {
			if (readText(fields.get(name)) !== readText(last.get(name))) {
				origins.set(name, findInPatch(site, field));
			}
		}
		last = fields;
	}
	return [...origins]
		.filter(([name]) => readText(last.get(name)) !== readText(first.get(name)) && !isInPod(name, pod))
		.map(([name, site]) => ({
			name,
			value: { text: canBeSecret.test(name) ? removed : readText(last.get(name)), sites: [site] },
		}));
}

function isInPod(field: string, { volumes }: StaticPod): boolean {
	const [, volume] = /^spec\.volumes\[(.*)\]\.(?:name|hostPath\.path)$/.exec(field) ?? [];
	return ofContainer.test(field) || volumes.some(({ name }) => name === volume);
}

function readText(site: Site | undefined): string {
	if (site?.node.kind === 'map') {
		return '{}';
	}
	return site?.node.kind === 'scalar' && site.node.type !== 'null' ? site.node.text : 'null';
}

/** The path of a field in kubeadm's container starts there. */
function readFields(pod: ConfigDocument, target: string): Map<string, Site> {
	return new Map(
		listFields(rootOf(pod)).map(([name, site]) => [name.replace(`spec.containers[${target}].`, ''), site]),
	);
}
