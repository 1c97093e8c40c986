import type { Anchor, Outcome, Problem, Subject, YamlPath } from '../../model/finding.ts';
import {
	objectLabel,
	referenceOf,
	type Condition,
	type KubeObject,
	type Listing,
	type ObjectReference,
} from '../../model/kubernetes.ts';
import { fieldAnchorIn } from '../../model/anchor.ts';
import { t } from '../../base/localize.ts';

/** Name of an object in messages: `Pod/kube-system/etcd-cp-1`. */
export function called(object: KubeObject): string {
	return objectLabel(referenceOf(object));
}

export function subjectOfObject({ apiVersion, kind, namespace, name }: ObjectReference): Subject {
	return { kind: 'object', apiVersion, kindName: kind, ...(namespace !== undefined && { namespace }), name };
}

interface Details extends Pick<Problem, 'anchor' | 'severity' | 'remedy' | 'proposal' | 'data'> {
	/** The condition of the object that shows the problem. An editor opens the object there. */
	readonly condition?: Pick<Condition, 'type'> | undefined;
}

export function problemWith(object: KubeObject, message: string, { condition, ...more }: Details = {}): Problem {
	return {
		message,
		subject: subjectOfObject(referenceOf(object)),
		...(condition && { data: { condition: condition.type } }),
		...more,
	};
}

/** Location of a field of the object in a workspace file. */
export function fieldAnchor(object: KubeObject, ...path: YamlPath): Anchor {
	return fieldAnchorIn({ ...referenceOf(object), kindName: object.kind }, ...path);
}

/** Location of a control plane component's flag in any workspace file. */
export function flagAnchor(component: string, ...flags: readonly string[]): Anchor {
	return { kind: 'flag', component, flags };
}

/** Objects of an optional API; not applicable if the API is not installed. */
export function* installed(listing: Listing, what: string): Generator<Outcome, readonly KubeObject[]> {
	if (!listing.served) {
		yield { notApplicable: t('{0} is not installed.', what) };
	}
	return listing.objects;
}
