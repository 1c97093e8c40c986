import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { atOnce } from '../../src/base/at-once.ts';
import { parseStored } from '../../src/base/stored-format.ts';
import { lint } from '../../src/config/lint/lint.ts';
import type { CheckSettings } from '../../src/engine/check.ts';
import { findingsOf } from '../../src/engine/diagnose.ts';
import { historyOfLines } from '../../src/kubernetes/events/history.ts';
import { parseJournal } from '../../src/operations/journal.ts';
import { parseRecording } from '../../src/report/recording.ts';
import { runFormat } from '../../src/report/run-format.ts';
import { readFavorites } from '../../src/vscode/kubernetes/favorites.ts';
import { planOf, stepOf } from '../support/plans.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { stateDouble } from './doubles.ts';
import { quorum, releasesFolder } from './release.ts';

function textsOf(pattern: string): string[] {
	const paths = globSync(join(releasesFolder, '{6f5de89c,7a79f0e3}', pattern)).sort();
	assert.ok(paths.length > 0, pattern);
	return paths.map(path => (path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)).toString());
}

function linesOf(text: string): unknown[] {
	return text
		.replaceAll('"told":', '"reported":')
		.trim()
		.split('\n')
		.map((line): unknown => JSON.parse(line));
}

describe('Data in an earlier form opens whole:', () => {
	it('events', () => {
		for (const text of textsOf('events.jsonl')) {
			assert.deepEqual(atOnce(historyOfLines(text)), { events: linesOf(text), unreadable: [] });
		}
	});

	it('recordings', () => {
		for (const text of textsOf('recording*')) {
			assert.deepEqual(parseRecording(text), JSON.parse(text.replaceAll('"untold"', '"omitted"')));
		}
	});

	it('journals', () => {
		for (const text of textsOf('state/quorum/plans/*')) {
			const migrated = text.replace(
				/"id":"(?:snapshot|member-add|(?:force|place|download)-[^"]+)",/g,
				'$&"needsOwnResult":true,',
			);
			assert.deepEqual(parseJournal(text)?.entries, linesOf(migrated));
		}
	});

	it('a journal with an action as undo, and without a known revision', () => {
		const undo = {
			kind: 'etcd',
			endpoint: 'http://a:2379',
			call: { name: 'member-update', memberId: 'a1', peerUrls: ['http://a:2380'] },
		};
		const cluster = { ...planOf([]).cluster, identity: { clusterId: 'c1', memberIds: [], revision: Infinity } };
		const plan = { ...planOf([]), cluster, steps: [{ ...stepOf(1), undo }] };
		const read = parseJournal(JSON.stringify({ kind: 'plan', at: 1, plan }))?.plan;
		assert.match(read?.steps[0]?.undo ?? '', /^etcdctl .*a:2379 member update a1 --peer-urls=http:\/\/a:2380$/);
		assert.equal(read?.cluster.identity?.revision, 0);
	});

	it('a run whose finding has a former ID and a former check', () => {
		for (const text of textsOf('state/quorum/runs/*/*')) {
			const { format: _, ...run } = JSON.parse(text);
			const { verdict } = run.report.verdicts.find(each => each.verdict.kind === 'failed');
			Object.assign(verdict.findings[0], { check: 'config/etcd-flag-twice', formerCheck: 'config/duplicate-key' });
			assert.deepEqual(parseStored(runFormat, JSON.stringify(run)), { value: run });
		}
	});

	it('favorites', () => {
		assert.deepEqual(readFavorites(stateDouble({ favoriteContexts: ['a', 'b'] })), { keys: ['a', 'b'] });
	});
});

function kubeadm(name: string, value: string): string {
	return `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.35.1\napiServer:\n  extraArgs:\n    - name: ${name}\n      value: "${value}"\n`;
}

function pod(flag: string): string {
	return `apiVersion: v1\nkind: Pod\nmetadata:\n  name: kube-apiserver\nspec:\n  containers:\n    - name: kube-apiserver\n      image: registry.k8s.io/kube-apiserver:v1.35.1\n      command: [kube-apiserver, ${flag}]\n`;
}

function talos(component: string, flag: string): string {
	return `version: v1alpha1\nmachine:\n  type: controlplane\ncluster:\n  ${component}:\n    extraArgs:\n      ${flag}: /a\n`;
}

/** Former ID, present ID, and a file with the finding. */
const moved = [
	['config/apiserver-flag-unknown', 'config/flag-unknown', kubeadm('insecure-port', '0')],
	['config/talos-etcd-invalid', 'config/flag-set-by-distribution', talos('etcd', 'data-dir')],
	['config/apiserver-storage-unusual', 'config/flag-value-invalid', kubeadm('storage-backend', 'etcd2')],
	[
		'config/apiserver-file-unmounted',
		'config/flags-conflict',
		pod('--encryption-provider-config-automatic-reload=true'),
	],
] as const;

for (const [former, present, file] of moved) {
	describe(`The former ID ${former}`, () => {
		const severitiesOf = (text: string, severity: CheckSettings['severity'] = {}): string[] => {
			const { report } = lint([{ path: 'a.yaml', text }], { settings: { severity, params: {} }, targets: {}, now: 0 });
			return findingsOf(report)
				.filter(({ check }) => check === present)
				.map(finding => finding.severity);
		};

		it('hides nothing in a comment, but the present one does', () => {
			assert.deepEqual(severitiesOf(`# quorum-ignore-file: ${former}\n${file}`), ['error']);
			assert.deepEqual(severitiesOf(`# quorum-ignore-file: ${present}\n${file}`), []);
		});

		it('changes nothing in a setting, but the present one does', () => {
			assert.deepEqual(severitiesOf(file, { [former]: 'off' }), ['error']);
			assert.deepEqual(severitiesOf(file, { [former]: 'info' }), ['error']);
			assert.deepEqual(severitiesOf(file, { [former]: 'off', [present]: 'warning' }), ['warning']);
		});
	});
}

describe('snapshot save --output', () => {
	it('refuses a second file name', async () => {
		const { code, stderr } = await quorum(makeTempDir('output'), 'snapshot save a.db --output b.db --connection none');
		assert.equal(code, 2);
		assert.match(stderr, /not both/);
	}).timeout(60_000);
});
