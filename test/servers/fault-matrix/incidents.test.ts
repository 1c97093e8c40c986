import assert from 'node:assert/strict';
import { diagnose, idsOf, quorum } from '../../support/command-line.ts';
import type { Cluster } from '../../support/etcd-cluster.ts';
import { stories, type Happened, type Incident } from './incidents.ts';

/** Incidents from public reports and from operation, on real clusters in two variants: the first line must say why. */
describe('incidents', function () {
	this.timeout(180_000);
	for (const { variants, start, incidents } of stories) {
		for (const [version, follower] of variants) {
			describe(`etcd ${version}, follower ${follower + 1}`, () => {
				let cluster: Cluster | undefined;

				after(() => cluster?.close());
				afterEach(async function () {
					// After a failure, the state of the cluster is not known. A test that will be retried has no state.
					if (this.currentTest?.state !== 'passed') {
						await cluster?.close();
						cluster = undefined;
					}
				});
				for (const incident of incidents) {
					it(incident.incident, async () => {
						cluster ??= await start(version);
						const happened = (await incident.happens(cluster, follower)) ?? {};
						try {
							await tryIncident(incident, cluster, happened);
						} finally {
							await happened.end?.();
						}
					});
				}
			});
		}
	}
});

async function tryIncident({ cause, says, folds }: Incident, cluster: Cluster, happened: Happened): Promise<void> {
	const { endpoints, pki, tls } = cluster;
	const access = pki && tls ? ['--cacert', tls.ca, '--cert', tls.cert, '--key', tls.key] : [];
	const options = ['--endpoints', (happened.endpoints ?? endpoints).join(','), '--window', '2s', ...access];
	const args = [...options, ...(happened.args ?? [])];
	// At the same time, because some incidents end by themselves.
	const [{ report, code }, { stdout }] = await Promise.all([diagnose(args), quorum(['diagnose', ...args])]);
	const shown = `${stdout}\n${JSON.stringify(report.causes, undefined, 1)}`;
	assert.match(report.summary ?? '', says, shown);
	assert.equal(report.causes[0]?.cause, cause, shown);
	const folded = new Set(report.causes[0]?.explains.map(({ check }) => check));
	const unexplained = idsOf(report).filter(id => folds.includes(id) && !folded.has(id));
	assert.deepEqual(unexplained, [], shown);
	assert.ok(folds.length === 0 || folds.some(id => folded.has(id)), shown);
	const lines = stdout.trimEnd().split('\n');
	assert.ok(lines.length <= 25 && lines.every(line => line.length <= 100), shown);
	assert.ok(cause !== undefined || code === 0, shown);
}
