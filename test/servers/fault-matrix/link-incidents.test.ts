import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import type { ActionStep } from '../../../src/model/action.ts';
import { diagnose, quorum, type JsonReport } from '../../support/command-line.ts';
import type { Cluster } from '../../support/etcd-cluster.ts';
import { Operator } from './follow-action.ts';
import { linkFaults, startLinkFault, type HappenedFault } from './link-faults.ts';
import { linkIncidents, nameIncident, type LinkIncident } from './link-incidents.ts';
import { networkOf } from './namespaces.ts';
import { acknowledgeKeys, assertKeysAndWrites, until } from './scene.ts';

/** Incidents mostly wait, and each has its own network. */
const atOnce = 4;

/** Runs the printed tests of the network on the hosts that they name. */
function runNetworkTests(steps: readonly ActionStep[], cluster: Cluster): Promise<boolean[]> {
	const network = networkOf(cluster);
	const results = steps.flatMap(({ commands = [], host }) =>
		commands
			.filter(command => command.includes('curl '))
			.map(command => {
				const namespace = network.namespace(cluster.members.findIndex((_, index) => network.address(index) === host));
				return run('ip', ['netns', 'exec', namespace, 'env', '-i', 'sh', '-c', command]).then(
					() => true,
					() => false,
				);
			}),
	);
	return Promise.all(results);
}

async function assertReport(incident: LinkIncident, cluster: Cluster): Promise<JsonReport> {
	// To renew test/fixtures/etcd-links, set this variable, and run pack-links.ts there.
	const folder = process.env['QUORUM_RECORD_LINKS'] ?? cluster.dir;
	mkdirSync(folder, { recursive: true });
	const recording = join(folder, `${nameIncident(incident)}.json`);
	const { report } = await diagnose(['--endpoints', cluster.endpoints.join(), '--record', recording]);
	const { stdout } = await quorum(['diagnose', '--replay', recording]);
	assert.match(report.summary ?? '', incident.says, stdout);
	assert.equal(report.causes[0]?.cause, incident.cause, stdout);
	incident.advises?.forEach(advice => assert.match(stdout.replace(/\s+/g, ' '), advice));
	if (incident.inDetails) {
		const { stdout: details } = await quorum(['diagnose', '--replay', recording, '--details']);
		assert.match(details.replace(/\s+/g, ' '), incident.inDetails);
	}
	if (!incident.hasFailedMembers) {
		assert.equal(report.causes.length, incident.cause ? 1 : 0, stdout);
		assert.doesNotMatch(stdout, /recover assess|member replace|Start the failed/);
	}
	return report;
}

async function assertCure(incident: LinkIncident, report: JsonReport, { cluster, repair }: HappenedFault) {
	const steps = report.causes.flatMap(each => each.steps);
	if (incident.testsPass) {
		assert.deepEqual(await runNetworkTests(steps, cluster), incident.testsPass);
	}
	// A transfer ends by itself, but slowly.
	if (steps[0]?.kind === 'wait') await repair();
	// The repair also replaces certificates, and restarts their members.
	const rest = steps.filter(({ kind }) => kind !== 'restart').map(step => ({ ...step, replaceFiles: [] }));
	await new Operator(cluster, { byHand: repair }, true).follow(rest);
	assert.ok((await runNetworkTests(steps, cluster)).every(Boolean));
	// TCP waits longer after each lost packet.
	await Promise.all(cluster.members.map(member => member.ready(90_000)));
	// A new cluster had no keys.
	await acknowledgeKeys(cluster, 1);
	await assertKeysAndWrites(cluster, []);
	await until('the cause has ended', async () => {
		const { causes } = (await diagnose(['--endpoints', cluster.endpoints.join(), '--window', '2s'])).report;
		return causes.every(({ cause }) => cause !== (incident.cause ?? ''));
	});
}

async function tell(incident: LinkIncident): Promise<void> {
	const happened = await startLinkFault(linkFaults[incident.fault], incident.version ?? '3.6');
	try {
		await assertCure(incident, await assertReport(incident, happened.cluster), happened);
	} finally {
		await happened.close();
	}
}

describe('Faults between members @release', function () {
	this.timeout(240_000);
	const running = new Map<string, Promise<void>>();
	const selected: LinkIncident[] = [];

	before(function () {
		const pattern = new RegExp(process.argv.find((_, index) => process.argv[index - 1] === '--grep') ?? '');
		const tests = this.test?.parent?.tests ?? [];
		selected.push(...linkIncidents.filter((_, index) => pattern.test(tests[index]?.fullTitle() ?? '')));
	});
	after(() => Promise.allSettled(running.values()));

	for (const incident of linkIncidents) {
		it(`are named, and cured by the steps: ${nameIncident(incident)}`, async () => {
			const next = selected.slice(selected.indexOf(incident) + 1).slice(0, atOnce - 1);
			for (const each of [incident, ...next].filter(other => !running.has(nameIncident(other)))) {
				const told = tell(each);
				// Its own test reports the error.
				told.catch(String);
				running.set(nameIncident(each), told);
			}
			await running.get(nameIncident(incident))?.finally(() => running.delete(nameIncident(incident)));
		});
	}
});
