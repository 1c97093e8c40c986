import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { MiB } from '../../../src/base/bytes.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import type { HostState } from '../../../src/model/host.ts';
import { readK3sHost } from '../../support/k3s-host.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

function judge(state: HostState) {
	const facts = { now: state.now, hosts: [{ name: 's1', state }] };
	return judgeRun({ facts, gaps: {} }, { name: 's1' }, { settings: defaultSettings, only: [] }, state.now).report;
}

// The scripts are for Linux hosts.
(process.platform === 'linux' ? describe : describe.skip)('snapshots that plans have left on a host', () => {
	const names = ['quorum-snapshot-20260102T030405678Z.db', 'quorum-snapshot-20260103T030405678Z.db.part'];

	async function readHost(files: readonly string[]): Promise<HostState> {
		const dir = makeTempDir('node-snapshots');
		const data = join(dir, 'server/db/etcd');
		mkdirSync(join(data, 'member/wal'), { recursive: true });
		files.forEach(name => writeFileSync(join(data, name), Buffer.alloc(MiB)));
		return readK3sHost(dir, '--cluster-init');
	}

	const findings = (state: HostState) =>
		findingsOf(judge(state)).filter(({ check }) => check === 'host/snapshot-in-data-directory');

	it('are a finding with their sizes, unlike other files', async () => {
		assert.deepEqual(findings(await readHost(['quorum-snapshot-notes.txt'])), []);
		const [finding] = findings(await readHost([...names, 'quorum-snapshot-notes.txt']));
		assert.match(
			finding?.message ?? '',
			/^s1 has 2 MiB of snapshots .*: \S+678Z\.db \(1 MiB\), \S+\.part \(1 MiB\)\.$/,
		);
		assert.match(finding?.remedy ?? '', /^Move each file to another machine/);
	});

	it('are the first thing to move from a full disk', async () => {
		const state = await readHost(names);
		const folders = [state.etcdData?.path ?? ''];
		const disks = [{ mountPoint: '/data', folders, totalBytes: 1000 * MiB, availableBytes: 0, isReadOnly: false }];
		const { causes } = judge({ ...state, disks });
		assert.match(JSON.stringify(causes), /678Z\.db \(1 MiB\).*Move these files to another machine.*Free space on/);
	});
});
