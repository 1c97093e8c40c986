import assert from 'node:assert/strict';
import { diagnose, idsOf, quorum, type JsonReport } from '../../support/command-line.ts';
import type { Cluster } from '../../support/etcd-cluster.ts';
import type { Tag } from '../../support/tags.ts';
import { Operator } from './follow-action.ts';
import { acknowledgeKeys, assertKeysAndWrites, type Happened, type Incident, type Story } from './scene.ts';

/**
 * Defines a test for each incident in each variant. The first line of the report must say why, and the actions must cure it
 * without a loss: with Quorum's plans in the first variant, and with etcdctl in the second, which gets `secondTag`.
 */
export function tellStories(stories: readonly Story[], secondTag?: Tag): void {
	for (const { variants, start, incidents } of stories) {
		for (const [index, [version, follower]] of variants.entries()) {
			const tag = index > 0 && secondTag ? ` ${secondTag}` : '';
			describe(`etcd ${version}, follower ${follower + 1}${tag}`, () => {
				let cluster: Cluster | undefined;
				let isSpent = false;

				after(() => cluster?.close());
				afterEach(async function () {
					// After a failure, the state of the cluster is not known.
					if (this.currentTest?.state !== 'passed' || isSpent) {
						await cluster?.close();
						cluster = undefined;
					}
				});
				for (const incident of incidents) {
					it(incident.incident, async () => {
						cluster ??= await start(version);
						await acknowledgeKeys(cluster);
						const happened = (await incident.happens(cluster, follower)) ?? {};
						try {
							const report = await assertReport(incident, cluster, happened);
							await assertCure(report, cluster, happened, index === 0);
							isSpent = await hasCountedRestarts(cluster);
						} finally {
							await happened.end?.();
						}
					});
				}
			});
		}
	}
}

/** With the restarts of the next incident, they would look like a crash loop. */
async function hasCountedRestarts({ members }: Cluster): Promise<boolean> {
	const pages = await Promise.all(members.map(member => member.get('/metrics')));
	return pages.some(page => /^etcd_network_disconnected_peers_total\{.*\} (?!1$)/m.test(page?.body ?? ''));
}

function argumentsFor({ endpoints, tls }: Cluster, happened: Happened): string[] {
	const access = tls ? ['--cacert', tls.ca, '--cert', tls.cert, '--key', tls.key] : [];
	return ['--endpoints', (happened.endpoints ?? endpoints).join(','), ...access];
}

async function assertReport(incident: Incident, cluster: Cluster, happened: Happened): Promise<JsonReport> {
	const { cause, causesAfter = [], says, folds, advises = [] } = incident;
	const args = [...argumentsFor(cluster, happened), '--window', '2s', ...(happened.args ?? [])];
	const asJson = diagnose(args, undefined, happened.env);
	// Both run at once, because some incidents end by themselves. But as a user with few permissions, each would report the
	// denied requests of the other.
	if (happened.rootFlags) await asJson;
	const [{ report, code }, { stdout }] = await Promise.all([asJson, quorum(['diagnose', ...args], happened.env)]);
	const shown = `${stdout}\n${JSON.stringify(report.causes)}`;
	assert.match(report.summary ?? '', new RegExp(says, 'i'), shown);
	assert.deepEqual(
		report.causes.slice(0, 1 + causesAfter.length).map(each => each.cause),
		cause === undefined ? [] : [cause, ...causesAfter],
		shown,
	);
	const folded = new Set(report.causes[0]?.explains.map(({ check }) => check));
	const unexplained = idsOf(report).filter(id => folds.includes(id) && !folded.has(id));
	assert.deepEqual(unexplained, [], shown);
	assert.ok(folds.length === 0 || folds.some(id => folded.has(id)), shown);
	advises.forEach(advice => assert.match(stdout.replace(/\s+/g, ' '), advice));
	// The first line and commands are not wrapped.
	const lines = stdout.trimEnd().split('\n').slice(1);
	const prose = lines.filter(
		line => !/^ +((quorum|To let Quorum fix it, run: quorum|etcdctl|env|mv) |`--initial-cluster=)/.test(line),
	);
	assert.ok(
		prose.every(line => line.length <= 100 && !line.includes('…  [')),
		shown,
	);
	assert.doesNotMatch(shown, /secret-of-/);
	assert.ok(cause !== undefined || code === 0, shown);
	return report;
}

async function assertCure(report: JsonReport, cluster: Cluster, happened: Happened, usesPlans: boolean): Promise<void> {
	const operator = new Operator(cluster, happened, usesPlans);
	const args = [...argumentsFor(cluster, happened), ...(happened.args ?? []), '--window', '500ms'];
	await operator.follow(report.causes.flatMap(({ steps }) => steps));
	if (happened.diagnosesAgain) {
		await Promise.all(cluster.members.map(member => member.ready()));
		await operator.follow((await diagnose(args)).report.causes[0]?.steps ?? []);
	}
	await assertKeysAndWrites(cluster, happened.rootFlags ?? []);
	await happened.isCured?.();
	const deadline = Date.now() + 30_000;
	let left = report.causes;
	while (left.length > 0) {
		assert.ok(Date.now() < deadline, `The action did not cure: ${JSON.stringify(left)}`);
		const { causes } = (await diagnose(args, undefined, happened.env)).report;
		// These follow from the restarts of the incident and its steps, for half a minute.
		left = causes.filter(({ cause }) => !['etcd/member-restarted', 'etcd/crash-loop'].includes(cause));
	}
}
