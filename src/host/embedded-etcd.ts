import type { HostFacts } from './host-facts.ts';
import { absolutePath } from './paths.ts';
import { foundAt } from './state/answers.ts';
import { isInUse } from './state/components.ts';
import { programOfRancher, type Layout } from './state/layout.ts';
import { NodeFiles } from './state/node-files.ts';
import { readRancherNode } from './state/rancher-node.ts';

/** The etcd that K3s or RKE2 runs or would start. */
export interface EmbeddedEtcd {
	readonly program: 'k3s' | 'rke2';
	/** The data directory of K3s or RKE2. */
	readonly root: string;
	readonly dataDir: string;
	/** Only the settings point there. The server may never have run, or a script may give it other flags. */
	readonly isAssumed: boolean;
	/** A server has used this data directory, now or in a former installation. */
	readonly hasRun: boolean;
}

/** `other`: the server has another datastore, whatever is left in the folder of etcd. */
export function embeddedEtcdOf(facts: HostFacts, { rancher }: Layout): EmbeddedEtcd | 'other' | undefined {
	if (!rancher) {
		return undefined;
	}
	const { setup, components, dataDir: expected } = readRancherNode(facts, new NodeFiles(facts), rancher, '');
	if (setup.datastore !== undefined && setup.datastore !== 'etcd') {
		return 'other';
	}
	const root = absolutePath(components[0]?.flags['data-dir'] ?? '');
	const dataDir = `${root}/server/db/etcd`;
	// Damaged data does not show the datastore, but its folder is still there.
	const exists = foundAt(facts, dataDir) === 'folder';
	const hasRun = foundAt(facts, `${root}/server`) === 'folder';
	const isAssumed = !exists && !(hasRun && isInUse(rancher.unit));
	const program = programOfRancher(rancher);
	return exists || expected !== undefined ? { program, root, dataDir, isAssumed, hasRun } : undefined;
}
