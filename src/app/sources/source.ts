import type { BackupOptions, OpenBackup } from '../../backup/node/open-backup.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { Secrets } from '../../connect/connect.ts';
import type { EtcdSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import type { ClusterChoice, OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { OpenSaved } from '../../saved/node/open-saved.ts';
import type { LiveCluster } from '../browse/live-cluster.ts';
import type { CommandAccess } from '../command-writer.ts';
import type { DiagnoseOptions } from '../diagnosis.ts';
import type { KubernetesOptions } from '../kubernetes/diagnose.ts';
import type { NodeOptions } from '../nodes/diagnose-nodes.ts';
import type { NodeChoice } from '../nodes/node-choice.ts';
import type { SetOptions } from '../stateful-set/diagnose-stateful-set.ts';
import type { SetSelection } from '../stateful-set/find-stateful-set.ts';

/** Where the facts of a diagnosis come from. */
export type DiagnosisSource =
	| { readonly kind: 'endpoints'; readonly connection: Connection; readonly secrets: Secrets }
	| { readonly kind: 'kubernetes'; readonly choice: ClusterChoice; readonly reach: Own<KubernetesOptions> }
	| ({ readonly kind: 'nodes'; readonly choice: NodeChoice } & Pick<NodeOptions, 'isWindowChosen'>)
	| StatefulSetSource
	| {
			readonly kind: 'backup';
			readonly file: BackupOptions & { readonly path: string; readonly at: string | undefined };
	  }
	| RecordingSource
	| { readonly kind: 'import'; readonly paths: readonly string[] }
	| { readonly kind: 'saved'; readonly paths: readonly string[] }
	| OpenSource;

export interface StatefulSetSource {
	readonly kind: 'statefulSet';
	readonly choice: ClusterChoice;
	readonly selection: SetSelection;
	readonly reach: Pick<KubernetesOptions, 'route' | 'workload'> & Pick<SetOptions, 'readsSecrets'>;
	/** Only their certificates and password are used: the pods give the endpoints. */
	readonly connection: Connection;
	readonly secrets: Secrets;
}

export type RecordingSource = { readonly kind: 'recording' } & ({ readonly path: string } | { readonly text: string });

/** What the sidebar keeps open. It stays open, so that a diagnosis neither signs in nor reads a backup again. */
type OpenSource =
	| { readonly kind: 'openKubernetes'; readonly cluster: LiveCluster; readonly reach: Own<KubernetesOptions> }
	| {
			readonly kind: 'openStatefulSet';
			readonly cluster: OpenCluster;
			readonly set: EtcdSet;
			readonly reach: Own<SetOptions> & { readonly access: CommandAccess };
	  }
	| { readonly kind: 'openBackup'; readonly backup: OpenBackup; readonly revision: number }
	| { readonly kind: 'openSaved'; readonly open: OpenSaved };

/** The options that only one kind of source has. */
type Own<Options> = Omit<Options, keyof DiagnoseOptions>;
