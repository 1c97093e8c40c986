import { referenceOf, type ObjectReference } from '../../model/kubernetes.ts';
import { setOfKey } from '../kubernetes/stateful-set-key.ts';
import { hostOfMember } from '../members/host-commands.ts';
import { memberTargetOf, type FoundMember } from '../members/member-of.ts';
import { podOf } from '../members/member-pods.ts';

/** What a command for an object is about. A member has an object if its pod is known. */
export type Target = { readonly cluster: string; readonly container?: string | undefined } & (
	| { readonly object: ObjectReference; readonly member?: undefined }
	| { readonly object: ObjectReference | undefined; readonly member: FoundMember }
);

export function createMemberTarget(member: FoundMember): Target {
	const { facts } = member.state;
	const set = setOfKey(member.cluster.key);
	// In a StatefulSet, the URL of a member starts with the name of its pod.
	const names = [member.member.name, hostOfMember(member.member, facts).split('.')[0]];
	const ofSet = set && facts.pods?.objects.find(({ metadata }) => names.includes(metadata.name));
	if (set && ofSet) {
		return { cluster: set.context, object: referenceOf(ofSet) };
	}
	const pod = podOf(member.member, facts);
	return {
		cluster: member.cluster.key,
		member,
		object: pod && { apiVersion: 'v1', kind: 'Pod', namespace: pod.namespace, name: pod.name },
		container: pod?.container,
	};
}

/** The query of a document about a target. It has the arguments that lead to the target again, also after a reload. */
export function formatQuery({ cluster, object, container, member }: Target): string {
	if (member) {
		return JSON.stringify([memberTargetOf(cluster, member.member)]);
	}
	const { apiVersion, kind, namespace, name } = object;
	return JSON.stringify([cluster, { apiVersion, kind, namespace, name }, container]);
}

export function nameTarget({ object, member }: Target): string {
	return member ? member.member.name || member.member.endpoint : object.name;
}
