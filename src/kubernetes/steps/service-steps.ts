import { isMasked } from '../../base/masks.ts';
import { t } from '../../base/localize.ts';
import { nearest } from '../../base/nearest.ts';
import { manual, type Step } from '../../model/action.ts';
import type { ObjectPatch } from '../../model/changes/object-change.ts';
import {
	isWhole,
	itemsOf,
	jsonEntriesOf,
	numberOf,
	referenceOf,
	textOf,
	type Json,
	type KubeObject,
} from '../../model/kubernetes.ts';
import { selectorOf, type NearMiss, type PortMiss } from '../analysis/applications/service-match.ts';
import { keyOf, namedOf, topWorkload, type Lists } from '../analysis/lookup.ts';
import { isPodReady } from '../analysis/recovery.ts';
import { podsSelected } from '../analysis/selectors.ts';
import { objectChangeStep, onlyIf } from './change-steps.ts';

function patchOf(service: KubeObject, edit: ObjectPatch['edits'][number], expects: ObjectPatch['expects'] = []): Step {
	const object = referenceOf(service);
	return objectChangeStep({ kind: 'patch-object', object, uid: service.metadata.uid, edits: [edit], expects });
}

function readSelector(service: KubeObject): Record<string, string> {
	return Object.fromEntries(jsonEntriesOf(service, 'spec', 'selector').map(([key, value]) => [key, String(value)]));
}

function listPods({ pods }: Lists, service: KubeObject, selector: Json | undefined): readonly KubeObject[] {
	return selector ? podsSelected(pods?.objects ?? [], service.metadata.namespace, selector) : [];
}

/** Quorum changes only a misspelled selector: any other can keep clients away from a version or a role on purpose. */
export function correctSelector(lists: Lists, service: KubeObject, { workload, key, wanted, found }: NearMiss): Step {
	const from = readSelector(service);
	const to = Object.fromEntries([...Object.entries(from).filter(([each]) => each !== key), ...(found ? [found] : [])]);
	// Without its only label, the Service would have no selector.
	if (Object.keys(to).length === 0 || Object.values(to).some(value => isMasked(value))) {
		const text = t(
			'If these are the pods of the Service, give them the label {0}, or correct its selector.',
			`${key}=${wanted}`,
		);
		return manual(text);
	}
	const step = patchOf(service, { path: ['spec', 'selector'], from, to });
	const pods = listPods(lists, service, { matchLabels: to });
	const isKnown =
		isWhole(service) &&
		found !== undefined &&
		(found[0] === key ? isMisspelling(wanted, found[1]) : isMisspelling(key, found[0]) || wanted === workload.name) &&
		pods.some(isPodReady) &&
		pods.every(pod => keyOf(topWorkload(lists, namedOf(pod))) === keyOf(workload));
	return isKnown ? step : onlyIf(t('If these are the pods of the Service:'), step);
}

/** Names that differ in a number, or in a last letter as in `web-a` and `web-b`, are those of two things. */
function isMisspelling(wrong: string, right: string): boolean {
	const stemOf = (name: string): string =>
		name
			.replace(/\d/g, '')
			.replace(/(?:^|[-_.])[a-z]$/i, '')
			.replace(/[-_.]$/, '');
	return stemOf(wrong) !== stemOf(right) && nearest(wrong, [right], 1) !== undefined;
}

/** A container can listen on a port that it does not declare. If that is a proxy or TLS, the declared port would bypass it. */
export function correctPort(
	lists: Lists,
	service: KubeObject,
	{ index, field, present: from, fitting, isCertain }: PortMiss,
): Step {
	const at = ['spec', 'ports', index];
	const port = numberOf(service, ...at, 'port') ?? 0;
	if (fitting === undefined) {
		return manual(
			t('If the application listens as its container declares, correct the Service, also in its manifest.'),
		);
	}
	const expects = [
		{ path: [...at, 'port'], value: port },
		{ path: ['spec', 'selector'], value: readSelector(service) },
	];
	const step = patchOf(service, { path: [...at, field], from, to: fitting }, expects);
	const pods = listPods(lists, service, selectorOf(service));
	const mayBypass =
		pods.some(pod => itemsOf(pod, 'spec', 'containers').length > 1 || hasSidecar(pod)) ||
		/443\b|https|tls/.test([port, from, textOf(service, ...at, 'name')].join(' '));
	const isKnown = isCertain && isWhole(service) && pods.some(isPodReady) && !mayBypass;
	return isKnown ? step : onlyIf(t('If the application listens as its container declares:'), step);
}

function hasSidecar(pod: KubeObject): boolean {
	return itemsOf(pod, 'spec', 'initContainers').some(each => textOf(each, 'restartPolicy') === 'Always');
}
