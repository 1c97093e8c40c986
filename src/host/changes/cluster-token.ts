import { isMasked } from '../../base/masks.ts';
import { applyEdits } from '../../config/parse/fix/apply-fix.ts';
import { readFileSettings } from './settings/read-settings.ts';

/**
 * The earlier text without its masked `initial-cluster-token`, if the present text has lost that setting. etcd reads it only when it
 * founds a cluster, and a plan starts no member that would do so. Undefined if there is nothing to leave out.
 */
export function omitLostToken(path: string, earlier: string, present: string): string | undefined {
	// The present text can be invalid. Whatever follows the name there can be the token.
	if (!/initial.cluster.token/i.test(earlier) || /initial.cluster.token\W*\w/i.test(present)) {
		return undefined;
	}
	const token = readFileSettings(path, earlier, 'etcd').find(
		({ key, value }) => /^(?:--)?initial-cluster-token$/.test(key) && isMasked(value),
	);
	const edits = token?.remove();
	return edits && applyEdits(earlier, edits);
}
