import assert from 'node:assert/strict';
import { demandOwnEtcd, demandOwnKubeconfig } from '../../../src/cli/node/own-cluster.ts';
import type { HostState } from '../../../src/model/host.ts';

const worker: HostState = {
	hostname: 'n1',
	distribution: 'k3s',
	isRoot: true,
	now: 0,
	clockOffsetMs: 0,
	...{ unread: [], disks: [], oomKills: [], swaps: [], addresses: [], names: [], listeners: [] },
	...{ components: [], files: [], certificates: [], kubeconfigs: [] },
};

describe('A command without a source on a node that cannot serve it', () => {
	it('says where to run it, or how', async () => {
		await assert.rejects(demandOwnEtcd(worker, false), /No etcd was found on n1.*on a control plane node/);
		await assert.rejects(demandOwnEtcd({ ...worker, isRoot: false }, false), /with sudo/);
		await assert.rejects(demandOwnEtcd({ ...worker, datastore: 'external' }, false), /external datastore.*--endpoints/);
		assert.throws(() => demandOwnKubeconfig(worker), /n1 has none of an administrator/);
		assert.throws(() => demandOwnKubeconfig({ ...worker, isRoot: false }), /with sudo/);
	});

	it('says what to copy on a server with SQLite', async () => {
		const sqlite = { path: '/data/server/db/state.db', bytes: 4096, walBytes: 0 } as NonNullable<HostState['sqlite']>;
		await assert.rejects(
			demandOwnEtcd({ ...worker, datastore: 'sqlite', sqlite }, false),
			/copy \/data\/server\/db and/,
		);
	});
});
