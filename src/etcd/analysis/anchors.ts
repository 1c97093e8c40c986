import type { From } from '../../model/facts.ts';
import type { Anchor } from '../../model/finding.ts';

type Whose = Pick<From, 'memberName'>;

/** Anchor of the first of `flags` that the file sets: for this member if its name is known, otherwise for any. */
export function etcdFlagAnchor(flags: readonly string[], whose: Whose = {}): Anchor {
	return { kind: 'flag', component: 'etcd', flags, ...memberOf(whose) };
}

/** Anchor of the etcd image, which sets the version. */
export function etcdImage(whose: Whose = {}): Anchor {
	return { kind: 'image', component: 'etcd', ...memberOf(whose) };
}

function memberOf({ memberName }: Whose): { readonly member?: string } {
	return memberName ? { member: memberName } : {};
}
