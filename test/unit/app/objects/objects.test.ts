import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findPods } from '../../../../src/app/objects/find-pods.ts';
import { findLogin } from '../../../../src/app/objects/host-log.ts';
import { locateReason } from '../../../../src/app/objects/locate-reason.ts';
import { formatEvents, readObjectEvents } from '../../../../src/app/objects/object-events.ts';
import { yamlText } from '../../../../src/base/yaml-text.ts';
import { findFailingContainer } from '../../../../src/kubernetes/analysis/failing-part.ts';
import { kubernetesResources } from '../../../../src/model/kubernetes-resources.ts';
import { parseDestination } from '../../../../src/net/ssh/ssh-host.ts';
import { now } from '../../../support/facts.ts';
import { BackupCluster } from '../../../../src/app/browse/backup-cluster.ts';
import {
	ago,
	conditionsAs,
	crashing,
	kubeEventOf,
	nodeOf,
	objectOf,
	podOf,
	restarted,
} from '../../../support/kubernetes-objects.ts';
import { openBackup } from '../../../../src/backup/node/open-backup.ts';
import { backupBytes } from '../../../support/kubernetes-backup.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const { signal } = new AbortController();

describe('The reason of an object', () => {
	const linesAt = object => {
		const text = `# comment\n${yamlText(object)}`;
		const line = locateReason(text, now)?.line;
		return (
			line &&
			text
				.split('\n')
				.slice(line - 2, line)
				.join(' ')
				.replace(/[\s"]+/g, ' ')
				.trim()
		);
	};
	const deployment = states =>
		objectOf('apps/v1', 'Deployment', 'web', { status: { conditions: conditionsAs(states) } });

	it('is at its failing container, or at its most specific condition', () => {
		assert.equal(linesAt(podOf('a', { running: crashing() })), 'waiting: reason: CrashLoopBackOff');
		const unscheduled = { states: { PodScheduled: 'False', Ready: 'False' }, status: { containerStatuses: [] } };
		assert.equal(linesAt(podOf('a', unscheduled)), '- type: PodScheduled status: False');
		assert.equal(
			linesAt(nodeOf('a', { states: { Ready: 'Unknown', DiskPressure: 'Unknown' } })),
			'- type: Ready status: Unknown',
		);
		assert.equal(
			linesAt(deployment({ Available: 'False', ReplicaFailure: 'True' })),
			'- type: ReplicaFailure status: True',
		);
	});

	it('is nowhere if it works, has completed, or has recovered', () => {
		const completed = podOf('a', { phase: 'Succeeded', states: { Ready: 'False' } });
		for (const object of [podOf('a'), nodeOf('a'), completed, podOf('a', { running: restarted() })]) {
			assert.equal(linesAt(object), undefined);
		}
		assert.equal(locateReason('status: [', now), undefined);
	});

	it('is in the container that crashed, not in those that wait for it', () => {
		const waiting = { name: 'main', ready: false, state: { waiting: { reason: 'PodInitializing' } } };
		const unready = { name: 'proxy', ready: false, state: { running: { startedAt: ago(60) } } };
		const justStarted = { ...restarted(), name: 'app', state: { running: { startedAt: ago(0) } } };
		const failing = status => findFailingContainer(podOf('a', { status }), now)?.name;
		assert.equal(
			failing({ initContainerStatuses: [{ name: 'init', ...crashing() }], containerStatuses: [waiting] }),
			'init',
		);
		assert.equal(failing({ containerStatuses: [unready, justStarted] }), 'app');
		assert.equal(failing({ containerStatuses: [waiting, unready] }), 'proxy');
		assert.equal(failing({ ephemeralContainerStatuses: [{ name: 'debug', ...crashing() }] }), undefined);
	});
});

describe('The pods of an owner', () => {
	const owned = (name, kind, owner, parts = {}, labels = {}) =>
		podOf(name, {
			...parts,
			meta: { labels, ownerReferences: [{ apiVersion: 'apps/v1', kind, name: owner, uid: owner, controller: true }] },
		});
	const hash = { 'pod-template-hash': 'abc' };
	const objects = [
		owned('web-works', 'ReplicaSet', 'web-abc', {}, hash),
		owned('web-pulls', 'ReplicaSet', 'web-abc', { running: { state: { waiting: { reason: 'ErrImagePull' } } } }, hash),
		owned('web-crashes', 'ReplicaSet', 'web-abc', { running: crashing() }, hash),
		owned('web-2', 'ReplicaSet', 'web-2-abc', { running: crashing() }, hash),
		owned('cron', 'Job', 'web-29000000'),
		owned('canary', 'ReplicaSet', 'web-def'),
	];
	const cluster = { lists: { pages: () => [{ objects }] } };
	const names = async (apiVersion, kind) =>
		(await findPods(cluster, { apiVersion, kind, namespace: 'default', name: 'web' }, signal)).map(
			({ pod }) => pod.name,
		);

	it('are only its own, the one with a crash in its log first', async () => {
		assert.deepEqual(await names('apps/v1', 'Deployment'), ['web-crashes', 'web-pulls', 'web-works']);
		assert.deepEqual(await names('batch/v1', 'CronJob'), ['cron']);
		assert.deepEqual(await names('argoproj.io/v1alpha1', 'Rollout'), ['canary']);
	});
});

describe('The events of an object', () => {
	it('are the newest first, each with its reason first and its message in short lines', async () => {
		const node = nodeOf('w-1');
		const objects = [
			kubeEventOf('Rebooted', node, 'word '.repeat(30), { lastTimestamp: ago(9) }),
			kubeEventOf('Foreign', { ...node, apiVersion: 'longhorn.io/v1beta2' }),
			kubeEventOf('NodeNotReady', { ...node, apiVersion: '' }, 'token=hunter2\u001b!', { count: 3 }),
		];
		const cluster = { lists: { all: async () => ({ objects }) } };
		const events = await readObjectEvents(cluster, { apiVersion: 'v1', kind: 'Node', name: 'w-1' }, signal);
		assert.deepEqual(
			formatEvents(events, ms => `-${Math.round((now - ms) / 60_000)}`),
			[
				...['NodeNotReady   Warning   -2, 3 times since -20   test', '    token=(removed)', ''],
				...['Rebooted   Warning   -9   test', `   ${' word'.repeat(19)}`, `   ${' word'.repeat(11)} `, ''],
			],
		);
	});

	it('are in a backup, too', async () => {
		const dir = makeTempDir('events');
		writeFileSync(join(dir, 'a.db'), backupBytes);
		const cluster = new BackupCluster('backup:a', await openBackup(join(dir, 'a.db'), signal));
		const { objects } = await cluster.opened().lists.all(kubernetesResources.kubeEvents, signal);
		const about = objects[0].involvedObject;
		const events = await readObjectEvents(cluster.opened(), about, signal);
		cluster.backup.close();
		removeTempDir(dir);
		assert.ok(events.length > 0 && events.length < objects.length);
		assert.ok(events.every(({ object }) => object.name === about.name));
	});
});

describe('The ssh host of a node', () => {
	const logins = ['ops@10.0.0.1', 'second', '127.0.0.1:2201'].map(text => ({ ssh: parseDestination(text) }));
	const replies = [{ name: 'second', destination: 'second', state: { hostname: 'cp-2', addresses: ['127.0.0.1'] } }];

	it('is one that the user gave, by its address or by what is behind its alias, and never a guess', () => {
		assert.equal(findLogin(logins, ['cp-1', '10.0.0.1'], replies), logins[0]);
		assert.equal(findLogin(logins, ['cp-2'], replies), logins[1]);
		for (const names of [['cp-3'], ['127.0.0.1', ''], ['10.0.0.1', 'cp-2']]) {
			assert.equal(findLogin(logins, names, replies), undefined);
		}
	});
});
