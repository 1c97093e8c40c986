import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { record } from '../../../../src/app/runs/record.ts';
import { replay } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import type { Collected } from '../../../../src/engine/collect.ts';
import { withoutSecrets } from '../../../../src/engine/redact.ts';
import { withoutFreeFormValues } from '../../../../src/kubernetes/analysis/recorded-values.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { parseRecording } from '../../../../src/report/recording.ts';
import { recordingOf, scenarios, type Scenario } from '../../../cluster/scenarios.ts';
import { scenes } from '../../../scenes/index.ts';
import { stagedFacts } from '../../../scenes/scene.ts';
import { now } from '../../../support/facts.ts';

/** Returns the recording. */
function assertSameReport(collected: Collected, takenAt = now, only: string[] = []): string {
	const options = { settings: defaultSettings, only };
	const live = judgeRun(withoutSecrets(collected), { name: 'a' }, options, takenAt);
	const text = record(live, { quorum: '1', skipVerify: false, anonymize: false });
	assert.deepEqual(replay(text, options).report, live.report);
	return text;
}

const pod = (spec: object, metadata = {}) =>
	({
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: { name: 'a', namespace: 'b', uid: '1', ...metadata },
		spec,
	}) as KubeObject;

describe('The Kubernetes objects of a recording', () => {
	it('have no free-form values, whatever their names', () => {
		const probe = {
			httpGet: { path: '/?k=CANARY', port: 80, httpHeaders: [{ name: 'X-Tenant', value: 'CANARY' }] },
			exec: { command: ['mysqladmin', '-pCANARY'] },
		};
		const container = {
			name: 'web',
			image: 'web:1',
			command: ['sh', '-c', 'etcdctl --x CANARY snapshot save /a'],
			args: ['CANARY'],
			env: [{ name: 'ETCD_OTHER', value: 'CANARY' }],
			livenessProbe: probe,
			lifecycle: { preStop: probe },
		};
		const spec = {
			containers: [container],
			volumes: [{ name: 'v', csi: { driver: 'd', volumeAttributes: { name: 'CANARY', key: 'CANARY' } } }],
			preKubeadmCommands: ['CANARY'],
			variables: [{ name: 'x', value: { host: 'CANARY' } }],
			fieldOfTomorrow: 'CANARY',
		};
		const pods = [pod(spec, { annotations: { name: 'CANARY', 'a/b': 'CANARY' }, labels: { app: 'shop' } })];
		const text = assertSameReport({ facts: stagedFacts({ pods }), gaps: {} });
		assert.doesNotMatch(text, /CANARY/);
		assert.match(text, /"a\/b":"\(removed\)".*"app":"shop".*"image":"web:1".*"etcdctl snapshot save"/);
	});

	it('give the same report as the live run for each scene', function () {
		this.timeout(120_000);
		for (const { check, silent, faults } of scenes) {
			for (const staging of [...silent, ...faults.map(({ given }) => given)]) {
				assertSameReport({ facts: stagedFacts(staging), gaps: {} }, now, [check.id]);
			}
		}
	});

	it('give the same report as the live run for real clusters', function () {
		this.timeout(120_000);
		for (const scenario of Object.keys(scenarios) as Scenario[]) {
			const files = JSON.parse(gunzipSync(readFileSync(recordingOf(scenario))).toString());
			const { facts, gaps, takenAt } = parseRecording(files['recording.json']);
			assertSameReport({ facts, gaps }, takenAt);
		}
	});

	it('keep each text that the source of a check names', () => {
		const root = join(import.meta.dirname, '../../../../src');
		const sources = readdirSync(root, { recursive: true, encoding: 'utf8' })
			.filter(path => path.endsWith('.ts') && /^(?:causes|kubernetes(?!.client))/.test(path))
			.map(path => readFileSync(join(root, path), 'utf8'));
		const paths = [...sources.join('').matchAll(/\btextOf\(\w+((?:, (?:'\w+'|\d))+)\)/g)].map(
			([, steps = '']) => steps.match(/[a-z]\w*/gi) ?? [],
		);
		assert.ok(paths.length > 100);
		const dropped = paths.filter(path => {
			// Without a parent in the source, a key or value is that of a taint or a selector.
			const spec = { taints: path.reduceRight<unknown>((inner, step) => ({ [step]: inner }), 'kept') };
			// Elsewhere, the name of a user can have a password in it.
			const request = { apiVersion: 'certificates.k8s.io/v1', metadata: { name: 'csr' }, ...spec.taints };
			const objects = [path.at(-1) === 'username' ? request : pod(spec, { labels: { component: 'etcd' } })];
			return !JSON.stringify(withoutFreeFormValues({ pods: { served: true, objects } })).includes('kept');
		});
		assert.deepEqual(dropped, []);
	});
});
