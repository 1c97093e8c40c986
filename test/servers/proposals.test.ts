import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnoseCluster } from '../../src/app/diagnose.ts';
import { placeAnew } from '../../src/config/lint/place.ts';
import { proposedChanges } from '../../src/config/lint/proposed-changes.ts';
import { applyEdits, parseFiles, specsOf } from '../../src/config/parse/index.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { findingsOf } from '../../src/engine/diagnose.ts';
import { startCluster } from '../support/etcd-cluster.ts';

describe('Proposed flags', () => {
	for (const version of ['3.4', '3.5', '3.6', '3.7'] as const) {
		it(`start etcd ${version} from its configuration file, and remove their findings`, async () => {
			const cluster = await startCluster({ size: 1, version, quotaBytes: -1, heartbeatMs: 20, electionMs: 100 });
			try {
				const member = cluster.member(0);
				const path = join(cluster.dir, 'etcd.conf.yml');
				let text = Object.entries({
					name: member.name,
					'data-dir': member.dataDir,
					'listen-client-urls': member.clientUrl,
					'advertise-client-urls': member.clientUrl,
					'listen-peer-urls': member.peerUrl,
					'initial-advertise-peer-urls': member.peerUrl,
					'heartbeat-interval': 20,
					'election-timeout': 100,
					'quota-backend-bytes': -1,
				})
					.map(([key, value]) => `${key}: ${value}\n`)
					.join('');
				const files = () => parseFiles([{ path, text }]);
				const diagnose = async (only: readonly string[]) => {
					const settings = { ...defaultSettings, params: { 'etcd/no-compaction.historyRevisions': 0 } };
					const options = { timeoutMs: 20_000, windowMs: 0, deep: false, settings, only };
					const host = { signal: new AbortController().signal, progress: () => undefined, bug: assert.ifError };
					const connection = { name: '', endpoints: cluster.endpoints };
					const { report } = await diagnoseCluster(connection, {}, specsOf(files()), options, host);
					return placeAnew(findingsOf(report), files());
				};
				const [quota, corruption] = ['etcd/quota-disabled', 'etcd/corruption-check-off'];
				const found = await diagnose([quota, corruption, 'etcd/no-compaction']);
				assert.equal(found.length, 3);
				for (const finding of found) {
					const [change] = proposedChanges(finding, files());
					text = applyEdits(text, change?.edits ?? assert.fail(`${finding.check} changes nothing`));
				}

				// Only 3.6 and newer report their corruption checks.
				assert.deepEqual(
					(await diagnose([quota, corruption])).map(({ check, change, notApplied }) => [
						check,
						change,
						notApplied?.files,
					]),
					(version < '3.6' ? [quota] : [quota, corruption]).map(check => [check, undefined, [path]]),
				);

				writeFileSync(path, text);
				await member.stop();
				member.launch([`--config-file=${path}`]);
				await member.ready();
				assert.deepEqual(await diagnose([quota, corruption]), []);
			} finally {
				await cluster.close();
			}
		});
	}
});
