import assert from 'node:assert/strict';
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Ran } from '../support/command-line.ts';
import { runInProcess } from '../support/run-in-process.ts';
import { makeTempDir } from '../support/temp-dir.ts';

/** The first cause and the first sentence of the report, in the lab and in a replay of its recording. */
export const scenarios = {
	'etcd-flag': {
		cause: 'config/manifest-refused',
		first: /etcd on cp2 cannot start: etcd has no flag "quota-backend-byte"/,
	},
	'apiserver-flag': {
		cause: 'config/manifest-refused',
		first: /kube-apiserver on cp2 cannot start: .*"etcd-server"/,
	},
	'certificates-expired': { cause: 'config/manifest-refused', first: /certificate of etcd on cp3 has expired/ },
	'peer-port-blocked': { cause: 'etcd/peer-link-broken', first: /cp3 is cut off from all other members/ },
	'kubelet-stopped': { cause: 'kubernetes/kubelet-stopped', first: /[Tt]he kubelet on cp3 has stopped reporting/ },
	'quota-used-up': { cause: 'etcd/space-used-up', first: /Writes fail because .*NOSPACE/ },
	'data-lost': { cause: 'kubernetes/etcd-exits', first: /cp1 has lost its data directory/ },
	'majority-stopped': { cause: 'etcd/member-down', first: /fail because cp2 and cp3 are not running/ },
	'majority-wiped': { cause: 'etcd/member-down', first: /fail because cp1 and cp2 are not running/ },
	'node-off': { cause: 'etcd/member-down', first: /^cp2 is not running.* one more failure loses quorum/ },
};

export type Scenario = keyof typeof scenarios;

export const recordingOf = (scenario: Scenario) =>
	join(import.meta.dirname, '..', 'recordings', 'lab', `${scenario}.json.gz`);

/**
 * Runs a diagnosis with the options that record it, and returns its text. If the report is right, saves the recording with
 * the manifests and certificates below `nodes`, which a replay needs for causes in files.
 */
export async function recordScenario(
	scenario: Scenario,
	diagnose: (record: readonly string[]) => Promise<Ran>,
	nodes?: string,
): Promise<string> {
	const file = join(makeTempDir('scenario'), 'recording.json');
	const { stdout, stderr } = await diagnose(['--record', file]);
	const [sentence = ''] = stdout.split('\n\n');
	assert.match(sentence.replaceAll('\n', ' '), scenarios[scenario].first, stdout + stderr);
	const files: Record<string, string> = { 'recording.json': readFileSync(file, 'utf8') };
	if (nodes !== undefined) {
		for (const name of globSync('**/*.{yaml,crt}', { cwd: nodes }))
			files[`nodes/${name}`] = readFileSync(join(nodes, name), 'utf8');
	}
	const saved = gzipSync(JSON.stringify(files));
	await assertReplay(scenario, saved);
	writeFileSync(recordingOf(scenario), saved);
	return stdout;
}

async function assertReplay(scenario: Scenario, saved: Buffer): Promise<void> {
	const folder = makeTempDir('replay');
	const files = Object.entries<string>(JSON.parse(gunzipSync(saved).toString()));
	for (const [name, text] of files) {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), text);
	}
	const manifests = files.length > 1 ? ['--manifests', 'nodes'] : [];
	const { stdout, stderr } = await runInProcess(
		['diagnose', '--replay', 'recording.json', ...manifests, '--format', 'json'],
		folder,
	);
	assert.notEqual(stdout, '', stderr);
	assertScenarioReport(scenario, JSON.parse(stdout));
}

export function assertScenarioReport(scenario: Scenario, { summary, causes }): void {
	assert.match(summary, scenarios[scenario].first);
	assert.equal(causes[0]?.cause, scenarios[scenario].cause);
}
