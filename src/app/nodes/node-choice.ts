import type { SshLogin } from './open-node.ts';

export type NodeChoice = { readonly kind: 'local' } | { readonly kind: 'ssh'; readonly hosts: readonly SshLogin[] };

/** The hosts that the user has named. This machine is none of them. */
export function listLogins(choice: NodeChoice | undefined): readonly SshLogin[] {
	return choice?.kind === 'ssh' ? choice.hosts : [];
}
