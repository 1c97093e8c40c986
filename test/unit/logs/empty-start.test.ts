import assert from 'node:assert/strict';
import { replayEvidence } from '../../drills/replay.ts';

async function readAction(error: string, msg = 'discovery failed') {
	const line = JSON.stringify({
		level: 'fatal',
		ts: '2026-01-12T08:00:00.000Z',
		caller: 'etcdmain/etcd.go:204',
		msg,
		error,
	});
	const { report } = await replayEvidence({ files: { 'etcd.log': `${line}\n` } });
	return report.causes[0].action;
}

describe('The advice for a data directory that etcd cannot use', function () {
	this.timeout(60_000);

	for (const [error, cure] of Object.entries({
		'permission denied': /the user of etcd/,
		'read-only file system': /without readOnly/,
		'no space left on device': /Free space/,
		'input/output error': /dmesg/,
		'not a directory': /exists/,
		'stale file handle': /Fix the error that it logs/,
	})) {
		it(`warns of an empty start once, before the cure: ${error}`, async () => {
			for (const call of ['mkdir /data/etcd', 'open /data/etcd/.touch']) {
				const action = await readAction(`cannot access data directory: ${call}: ${error}`);
				const [before, after, ...repeated] = action.split('etcd starts without its data');
				assert.match(before, /check --data-dir and its mount first/);
				assert.match(after, cure);
				assert.deepEqual(repeated, []);
			}
		});
	}

	// What etcd 3.4 and 3.6 log on an empty file system that runs out of inodes.
	for (const [message, call] of [
		['discovery failed', 'cannot access member directory: open /data/member/.touch'],
		['failed to create snapshot directory', 'open /data/member/snap/.touch'],
		['failed to create WAL', 'mkdir /data/member/wal.tmp'],
		['create wal error', 'open /data/member/wal.tmp/.touch'],
	]) {
		it(`also warns for a folder in it: ${call}`, async () => {
			assert.match(await readAction(`${call}: no space left on device`, message), /without its data.*Free space/);
		});
	}

	it('does not warn for a member that ran with its data', async () => {
		const error = 'write /data/member/wal/0.tmp: no space left on device';
		const action = await readAction(error, 'failed to save Raft hard state and entries');
		assert.match(action, /Free space/);
		assert.doesNotMatch(action, /without its data/);
	});
});
