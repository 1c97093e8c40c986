import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { etcdSetsIn, memberOfPod, podsOfSet } from '../../../../src/kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { headlineOf } from '../../../../src/report/headline.ts';
import { wrongAdvice } from '../../../cluster/stateful-set-reports.ts';
import { etcdSetOf } from '../../../support/etcd-stateful-set.ts';
import { now } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { crashing, kubeEventOf, type PodParts } from '../../../support/kubernetes-objects.ts';

const { set, pod } = etcdSetOf('store');
const unready = (index: number, parts: PodParts) =>
	pod(index, { ...parts, states: { Ready: 'False', ...parts.states } });
const waiting = (reason: string, message = '') => ({ ready: false, state: { waiting: { reason, message } } });

interface Case {
	readonly pods: readonly KubeObject[];
	readonly events?: readonly KubeObject[];
	readonly log?: string;
	readonly first: RegExp;
}

/** States that the lab does not have; the objects are written by hand. */
const cases: Readonly<Record<string, Case>> = {
	'a pod has no volume, and the next ones wait for it': {
		pods: [
			unready(0, {
				phase: 'Pending',
				status: { containerStatuses: [] },
				states: { PodScheduled: ['False', 'Unschedulable', 'pod has unbound immediate PersistentVolumeClaims.'] },
			}),
		],
		first: /^The etcd of shop\/store is down because store-0 cannot be scheduled: pod has unbound immediate \w+\.$/,
	},
	'a quota refuses a pod': {
		pods: [pod(0), pod(1)],
		events: [kubeEventOf('FailedCreate', set, 'pods "store-2" is forbidden: exceeded quota: small')],
		first: /^2 of 3 pods of shop\/store are ready because store-2 cannot be created: .*exceeded quota: small/,
	},
	'a volume is not mounted': {
		pods: [pod(0), pod(1), unready(2, { running: waiting('ContainerCreating') })],
		events: [kubeEventOf('FailedAttachVolume', pod(2), 'Multi-Attach error for volume "data"')],
		first: /because store-2 cannot start: .*(?:Multi-Attach|attached)/,
	},
	'all members run out of memory': {
		pods: [0, 1, 2].map(index => unready(index, { running: crashing({ reason: 'OOMKilled', exitCode: 137 }) })),
		first: /is down because store-0 runs out of memory \(also store-1 and store-2\)/,
	},
	'a start script fails with words that no rule knows': {
		pods: [pod(0), unready(1, { running: crashing() }), pod(2)],
		log: 'Cluster not healthy, not adding self to cluster for now',
		first: /because store-1 keeps exiting: Cluster not healthy/,
	},
	'a node is lost': {
		pods: [pod(0), unready(1, { node: 'w-7' }), pod(2)],
		first: /because the node w-7 of store-1 is not ready/,
	},
};

describe('The cause of a pod in a StatefulSet of etcd', () => {
	for (const [name, { pods, events = [], log, first }] of Object.entries(cases)) {
		it(`is first, and the only one, if ${name}`, () => {
			const members = etcdSetsIn([set], pods)
				.flatMap(podsOfSet)
				.map(each => memberOfPod(each, ['etcdctl']));
			const statefulSet = { namespace: 'shop', name: 'store', uid: set.metadata.uid, replicas: 3, members };
			const facts = {
				now,
				etcdAccess: { distribution: 'unknown', evidence: '', steps: [], statefulSet } as const,
				pods: listingOf(...pods),
				kubeEvents: listingOf(...events),
				podLogs:
					log === undefined
						? []
						: [{ namespace: 'shop', pod: 'store-1', container: 'etcd', previous: false, lines: [log] }],
			};
			const options = { settings: defaultSettings, only: [], access: { kubernetes: { context: 'prod' } } };
			const explained = explain(judgeRun({ facts, gaps: {} }, { name: '' }, options, now).report);
			assert.match(headlineOf(explained) ?? '', first);
			assert.deepEqual([explained.causes.length, explained.risks], [1, []]);
			const steps = explained.causes.flatMap(each => each.steps);
			assert.doesNotMatch(JSON.stringify(steps), wrongAdvice);
			assert.match(steps[0]?.commands?.[0] ?? '', /^kubectl --context=prod --namespace=shop /);
		});
	}
});
