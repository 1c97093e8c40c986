import { t } from '../base/localize.ts';
import type { Step } from '../model/action.ts';
import { withLead } from '../procedures/intent.ts';

/** etcd prepares its folders before it reads any data, so these errors are the same on an empty mount point. */
const preparesFolders =
	/cannot access (?:data|member) directory|list(?:ing)? data dir|create snapshot directory.{0,300}member\/snap|failed to create WAL|create wal error/;

/** etcd creates only what it does not find. A database beside that can be one that it has just created. */
const createsFolder = /mkdir |create wal\b/i;

/** Unless the data of a member was seen, the cure of an error with its folders can start it empty. */
export function warnOfEmptyStart<S extends Step>(error: string, steps: readonly S[], hasDatabase = false): S[] {
	const isInDoubt = preparesFolders.test(error) && (!hasDatabase || createsFolder.test(error));
	const warning = t(
		'If this member had data before, check --data-dir and its mount first: in an empty directory, etcd starts without its data.',
	);
	return withLead(isInDoubt ? warning : undefined, steps);
}
