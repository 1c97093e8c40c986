import assert from 'node:assert/strict';
import { replayEvidence } from '../../drills/replay.ts';

async function readAction(failure: string) {
	const line = JSON.stringify({
		level: 'fatal',
		ts: '2026-01-12T08:00:00.000Z',
		caller: 'etcdmain/etcd.go:204',
		msg: 'discovery failed',
		error: `cannot access data directory: ${failure}`,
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
		'stale file handle': /Fix what the error says/,
	})) {
		it(`warns of an empty start only if etcd tried to create it: ${error}`, async () => {
			const missing = await readAction(`mkdir /data/etcd: ${error}`);
			const [before, after, ...repeated] = missing.split('etcd starts without its data');
			assert.match(before, /check --data-dir and its mount first/);
			assert.match(after, cure);
			assert.deepEqual(repeated, []);

			const existing = await readAction(`open /data/etcd/.touch: ${error}`);
			assert.match(existing, cure);
			assert.doesNotMatch(existing, /without its data/);
		});
	}
});
