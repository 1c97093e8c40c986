import assert from 'node:assert/strict';
import type { Assessment } from '../../../src/operations/recovery/assessment.ts';
import { decide } from '../../../src/operations/recovery/decide.ts';
import { planOf } from '../../../src/operations/run/recover/recover.ts';
import { deliberateRestoreOf } from '../../../src/operations/run/recover/restore.ts';
import { diskOf } from '../../support/disks.ts';

const urlOf = (address: number) => `https://10.0.0.${address}:2380`;

/** A stopped member at an address, with the data of a cluster of `members`, if any. */
function host(name: string, address: number, clusterId?: string, members: readonly number[] = []) {
	const list = members.map(each => ({
		id: `${each}`,
		name: '',
		peerUrls: [urlOf(each)],
		clientUrls: [],
		isLearner: false,
	}));
	const database = { ...diskOf(0).database, members: list, confState: undefined };
	return {
		host: { name, ssh: { name, destination: name, sudo: false } },
		look: { flags: { 'initial-advertise-peer-urls': urlOf(address) }, dataDir: '/var/lib/etcd' },
		certificates: [],
		data: { files: [] },
		disk: clusterId && { ...diskOf(0), document: name, clusterId, memberId: `${address}`, database },
	} as never;
}

const survivor = host('cp-1', 1, 'aa', [1, 2, 3]);
const empty = [host('cp-2', 2), host('cp-3', 3)];

async function assertRefused(assessments: readonly never[], reason: RegExp) {
	const seen = { id: 'a', takenAt: 0, assessments, decision: decide(assessments), snapshots: [], foreignSnapshots: [] };
	const { signal } = new AbortController();
	await assert.rejects(planOf(seen, {}, signal), reason);
	await assert.rejects(planOf(seen, { kind: 'force-new-cluster' }, signal), reason);
	await assert.rejects(deliberateRestoreOf(seen, { snapshot: '/s.db' }, signal), reason);
}

describe('A hosts file', () => {
	it('gets no plan if it lists a host twice', () =>
		assertRefused([survivor, host('again', 1, 'aa', [1, 2, 3]), ...empty], /cp-1, again have the same peer URL/));

	it('gets no plan if it lists a host of another cluster, in any order', async () => {
		const other = host('other', 9, 'bb', [9]);
		await assertRefused([survivor, ...empty, other], /different clusters.*Cluster aa: cp-1\. Cluster bb: other\./);
		await assertRefused([other, survivor, ...empty], /different clusters/);
	});

	it('can list members that a restore gave other cluster IDs, whose writes are a possible loss', () => {
		const hosts = [survivor, host('cp-2', 2, 'bb', [2]), host('cp-3', 3, 'cc', [3])];
		assert.deepEqual(decide(hosts).choice?.hosts, ['cp-1', 'cp-2', 'cp-3']);
		const named = (each: Assessment): Assessment => ({ ...each, host: { ...each.host, isSource: each === survivor } });
		const [first] = decide(hosts.map(named)).ways;
		assert.match(first?.losses.join(' ') ?? '', /Writes to cluster bb on cp-2/);
	});
});
