import type { NodeChoice } from './diagnose-nodes.ts';
import type { SshLogin } from './open-node.ts';

/** The hosts that the user has named. This machine is none of them. */
export function listLogins(choice: NodeChoice | undefined): readonly SshLogin[] {
	return choice?.kind === 'ssh' ? choice.hosts : [];
}
