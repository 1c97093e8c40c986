import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import type { BundleCluster } from '../../app/browse/bundle-cluster.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { Course, Seen } from '../../model/course.ts';
import type { Facts } from '../../model/facts.ts';
import type { Listing } from '../../model/kubernetes.ts';
import type { Trends } from '../../model/trends.ts';
import type { Health } from '../../report/health.ts';
import type { LiveMember } from '../../report/live-member.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import type { SessionRun, Source } from '../session.ts';

/** How a cluster is reached. */
export type ClusterAccess =
	| { readonly kind: 'connection'; readonly saved: SavedConnection }
	| { readonly kind: 'context'; readonly entry: ContextEntry }
	| { readonly kind: 'backup'; readonly backup: BackupCluster }
	| { readonly kind: 'bundle'; readonly bundle: BundleCluster }
	| { readonly kind: 'report'; readonly source: Source };

export interface Cluster {
	readonly key: string;
	readonly name: string;
	readonly access: ClusterAccess;
}

/** If `isLive` is false, `level` is never `healthy`. `short` is empty if nothing is known, and never has the age. */
export interface ClusterHealth extends Health {
	/** When the state was last seen, in milliseconds since 1970. */
	readonly at: number | undefined;
	/** Whether it was seen within the last seconds. */
	readonly isLive: boolean;
	/** What has failed, for the status bar. */
	readonly fault?: string | undefined;
}

/** All that the views show of a cluster. The same object is returned until something changes. */
export interface ClusterState {
	readonly health: ClusterHealth;
	/** The ID of the etcd cluster; empty until a member has responded. */
	readonly id: string;
	/** Set from when a poll finds another cluster at the address until the next diagnosis. */
	readonly formerId?: string | undefined;
	/** Those of the report, and those that were seen before and cannot be asked now. */
	readonly members: readonly LiveMember[];
	readonly facts: Partial<Facts>;
	/** The last diagnosis as it was made. */
	readonly diagnosis: SessionRun | undefined;
	/** `shown`, if the cluster was diagnosed or has findings. */
	readonly run: SessionRun | undefined;
	/** The report of the facts that hold now. */
	readonly shown: SessionRun | undefined;
	/** Undefined until the cluster was seen in this window. */
	readonly course?: Course | undefined;
	readonly trends?: Trends | undefined;
	/** The last list of nodes, which outlasts an outage of the API server. */
	readonly lastNodes?: Seen<Listing> | undefined;
	readonly isDiagnosing: boolean;
	/** Whether the user has asked to connect in this window. */
	readonly isConnected: boolean;
	/** Whether the first response is pending. */
	readonly isConnecting: boolean;
	/** Why the cluster cannot be asked, such as an unreadable certificate. */
	readonly problem: string | undefined;
}

export function clusterOf(saved: SavedConnection): Cluster {
	return { key: saved.key, name: saved.connection.name, access: { kind: 'connection', saved } };
}

export function sourceOf({ key, name, access }: Cluster): Source {
	switch (access.kind) {
		case 'connection':
			return { key, name, kind: 'connection', skipVerify: access.saved.connection.skipVerify ?? false };
		case 'report':
			return access.source;
		case 'bundle':
			return { key, name, kind: 'bundle', skipVerify: false };
		default:
			return { key, name, kind: 'kubernetes', skipVerify: false };
	}
}

/** The time from which the ages of its objects count, in milliseconds since 1970. */
export function nowOf({ access }: Cluster): number {
	return access.kind === 'backup' ? access.backup.now() : access.kind === 'bundle' ? access.bundle.now() : Date.now();
}

/** Where the requests go. What is known of a cluster holds only while this is the same. Undefined for a file. */
export function targetOf({ access }: Cluster): string | undefined {
	switch (access.kind) {
		case 'connection':
			return JSON.stringify([access.saved.connection.endpoints.toSorted(), access.saved.connection.discoverySrv]);
		case 'context':
			return JSON.stringify([access.entry.server, access.entry.authority]);
		default:
			return undefined;
	}
}
