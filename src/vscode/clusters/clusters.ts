import type { Connection } from '../../etcd/connection/connection.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import type { Ending, Listen } from '../emitter.ts';
import type { SessionRun } from '../session.ts';
import type { Cluster, ClusterState } from './cluster.ts';

export interface Renamed {
	readonly from: Pick<Cluster, 'key' | 'name'>;
	readonly to: Pick<Cluster, 'key' | 'name'>;
}

/** All clusters of a window, each with one model that tree, page, status bar and markers render. */
export interface Clusters {
	/** Fires with the key of a cluster that looks different now, or without one if the list has changed. */
	readonly onDidChange: Listen<string | undefined>;
	readonly onDidRename: Listen<Renamed>;
	/** Fires when a cluster is removed, or its key leads elsewhere. */
	readonly onDidForget: Listen<string>;
	/** Connections, contexts, backups and reports. Connects to nothing; what an earlier window stored is loaded afterward. */
	all(): Promise<Cluster[]>;
	/** Resolves when what an earlier window stored of the cluster is loaded. */
	find(key: string): Promise<Cluster | undefined>;
	stateOf(key: string): ClusterState;
	/** The runs with their live state, of all clusters that have one. */
	runs(): SessionRun[];
	/** The states of all clusters of which something is known. */
	states(): ClusterState[];
	/** Connects, and polls until the result is disposed. */
	follow(key: string): Ending;
	/** Like `follow`, but polls only after the user has connected or diagnosed in this window. */
	watch(key: string): Ending;
	/** With a key, connects to that cluster. Without one, asks those again that are connected. Only visible ones are asked. */
	refresh(key?: string): void;
	disconnect(key: string): void;
	/** Places the findings of the live state again, after a file or the user's choice of files has changed. */
	placePollAgain(key: string, place: (run: SessionRun) => Promise<SessionRun>): Promise<void>;
	/** The connection as it is used: with absolute paths and the last known members. */
	connectionOf(saved: SavedConnection): Promise<Connection>;
	/** Call it after the connection was saved under its new name. */
	rename(oldKey: string, key: string, name: string): Promise<void>;
	/** Drops all that is known of a cluster, also on disk. */
	forget(key: string): void;
}
