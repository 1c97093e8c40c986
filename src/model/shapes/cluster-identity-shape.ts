import * as v from 'valibot';
import { number, text, texts, type Infer } from '../../base/schema.ts';

/**
 * Distinguishes clusters with the same ID. etcd computes it from the peer URLs and the token of the initial members, so a
 * cluster that is rebuilt at the same address has the same ID.
 */
export type ClusterIdentity = Infer<typeof clusterIdentityShape>;
export const clusterIdentityShape = v.object({
	clusterId: text,
	memberIds: texts,
	/** IDs of removed members; undefined where they are not known, as for a running cluster. */
	removedIds: v.exactOptional(texts),
	/** Never decreases during the lifetime of a cluster. */
	revision: number,
	/** Creation time of the namespace kube-system; undefined where it does not exist or is encrypted. */
	createdAt: v.exactOptional(text),
});
