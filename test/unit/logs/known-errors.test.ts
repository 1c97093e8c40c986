import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { digestLines } from '../../../src/logs/log-of.ts';
import { reasonsOf } from '../../../src/logs/log-reasons.ts';
import { now } from '../../support/facts.ts';

async function causesOf(...lines: readonly string[]): Promise<string[]> {
	const report = await explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });
	return explain(report).causes.map(({ because, action }) => `${because}: ${action}`);
}

const events = ['Events:', '  Type     Reason  Age  From  Message', '  ----     ------  ---  ----  -------'];
const event = (reason: string, message: string, age = '9s (x9 over 6m)') =>
	`  Warning  ${reason}  ${age}  kubelet  ${message}`;
const started = '  Normal   Started  2s  kubelet  Started container web';

const multiAttach = 'Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web-0';
const rateLimit =
	'Failed to create pod sandbox: failed to setup network for sandbox "1": plugin type="cilium-cni" failed (add): unable to create endpoint: [PUT /endpoint/{id}][429] putEndpointIdTooManyRequests';

describe('A known error of a pod or an add-on', () => {
	const examples = ['volumes', 'storage-drivers', 'network-plugins', 'containers']
		.flatMap(name =>
			readFileSync(join(import.meta.dirname, `../../fixtures/log-rules/${name}.txt`), 'utf8')
				.trim()
				.split(/\n(?!\t)/),
		)
		.filter(text => !text.includes('\n'))
		.map(text => /^(\S+) \S+: (.*)$/.exec(text)?.slice(1) ?? []);

	for (const [form, write] of Object.entries({
		'the journal': (error: string) => [
			`Mar 04 09:12:40 w1 kubelet[19]: E0304 09:12:40.118220 19 pod_workers.go:1301] "Error syncing pod, skipping" err=${JSON.stringify(error)}`,
		],
		JSON: (error: string) => [JSON.stringify({ level: 'error', ts: '2026-03-04T09:12:40Z', msg: 'Failed', error })],
		'an event': (error: string) => [...events, event('Failed', error)],
	})) {
		it(`is found in ${form}`, () => {
			assert.deepEqual(
				examples.map(([, error = '']) => reasonsOf(digestLines(write(error), 'paste'))[0]?.reason.id),
				examples.map(([id]) => id),
			);
		});
	}

	it('is over once the pod has started', async () => {
		assert.match((await causesOf(...events, event('FailedAttachVolume', multiAttach, '5m'))).join(), /another node/);
		assert.deepEqual(await causesOf(...events, event('FailedAttachVolume', multiAttach, '5m'), started), []);
	});

	it('counts only as a repeated event if healthy starts cause it, too', async () => {
		const probe = 'Readiness probe failed: calico/node is not ready: felix is not ready: readiness probe reporting 503';
		assert.deepEqual(await causesOf(...events, started, event('Unhealthy', probe, '8s (x2 over 9s)')), []);
		assert.match((await causesOf(...events, started, event('Unhealthy', probe))).join(), /^calico-node is not ready/);
	});

	for (const [state, reason, message, expected] of [
		['ContainerCreating', 'FailedAttachVolume', multiAttach, /attached to another node.*powered off/],
		['ContainerCreating', 'FailedCreatePodSandBox', rateLimit, /is failing on w1: the Cilium agent rejects.*CPU limit/],
		[
			'CreateContainerError',
			'Failed',
			'Error: failed to generate container "1" spec: failed to generate spec: no command specified',
			/neither the pod nor its image has a command.*ENTRYPOINT/,
		],
	] as const) {
		it(`is the cause of a described pod with the event ${reason}`, async () => {
			const causes = await causesOf(
				...['Name:        web-1', 'Namespace:   shop', 'Node:        w1/10.0.0.7'],
				...['Start Time:  Wed, 04 Mar 2026 09:00:00 +0000', 'Status:      Pending', 'Containers:', '  web:'],
				...['    Image:   web:1', '    State:   Waiting', `      Reason:  ${state}`, '    Ready:   False'],
				...['Conditions:', '  Type           Status', '  Ready          False', '  PodScheduled   True'],
				...events,
				event(reason, message),
			);
			assert.equal(causes.length, 1);
			assert.match(causes.join(), expected);
		});
	}
});

describe('The response of a health endpoint of etcd', () => {
	for (const [lines, expected] of [
		[
			['$ curl -s 127.0.0.1:2381/health', '{"health":"false","reason":"RAFT NO LEADER"}'],
			/^an etcd member has no leader/,
		],
		[['{', '  "health": "false",', '  "reason": "ALARM NOSPACE"', '}'], /^the database of etcd has exceeded/],
		[['[+]serializable_read ok', '[-]linearizable_read failed: context deadline exceeded'], /needs a quorum/],
		[['[+]non_learner ok', '[-]data_corruption failed: alarm activated: CORRUPT'], /data of its members differs/],
	] as const) {
		it(`has a cause: ${lines[1]}`, async () => {
			assert.match((await causesOf(...lines)).join(), expected);
		});
	}

	it('has none if it is healthy', async () => {
		assert.deepEqual(await causesOf('{"health":"true","reason":""}', '[+]linearizable_read ok'), []);
	});
});
