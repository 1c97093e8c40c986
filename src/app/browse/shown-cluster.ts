import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import type { KeptEvent } from '../../kubernetes/events/history.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { ClusterApiHost } from './cluster-api-rows.ts';
import type { Row } from './rows.ts';

/** What the sidebar reads of a cluster besides its facts: of a running one, or of one in a backup. */
export interface ShownCluster {
	/** Reference time for ages, in milliseconds since 1970. */
	now(): number;
	/** Current events with those that the API server has deleted, if the user stores them; otherwise empty. */
	keptEvents(reported: readonly KubeObject[], now: number): Promise<readonly KeptEvent[]>;
	/** The Clusters of Cluster API. */
	clusterApi(host: ClusterApiHost): Promise<{ readonly rows: readonly Row[]; readonly at: number }>;
	/** For requests that are sent once; `undefined` without a connection. */
	opened(): ReadableCluster | undefined;
}
