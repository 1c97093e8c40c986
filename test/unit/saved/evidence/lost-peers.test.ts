import assert from 'node:assert/strict';
import { wantedLogs } from '../../../../src/kubernetes/analysis/wanted-logs.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import {
	ago,
	collectedAt,
	day,
	etcdLine,
	every,
	judgeBundle,
	listOf,
	makeNode,
	makePod,
	type Files,
} from './bundle.ts';

const numbers = [1, 2, 3];
const nodes = numbers.map(index => makeNode(`cp${index}`, `10.0.0.${index}`));
const pods = numbers.map(index => {
	const pod = makePod('etcd', `cp${index}`) as KubeObject;
	return { ...pod, status: { ...Object(pod['status']), hostIP: `10.0.0.${index}` } };
});

/** All objects are ready. */
function dump(logs: Readonly<Record<string, readonly string[]>>, more: Files = {}): Files {
	const files = Object.entries(logs).map(([node, lines]) => [`kube-system/etcd-${node}/logs.txt`, lines]);
	return {
		'nodes.json': listOf(...nodes),
		'kube-system/pods.json': listOf(...pods),
		...Object.fromEntries(files),
		...more,
	};
}

function probes(peer: number, error: string, from = 30, to = 0): string[] {
	const fields = { 'remote-peer-id': `a${peer}`, error: error.replace('PEER', `10.0.0.${peer}:2380`) };
	return every(5, from, to).map(age => etcdLine(age, 'warn', 'prober detected unhealthy status', fields));
}

function rejections(peer: number, error: string, message = 'rejected connection on peer endpoint'): string[] {
	return every(1, 6).map(age => etcdLine(age, 'warn', message, { 'remote-addr': `10.0.0.${peer}:4${age}000`, error }));
}

const refused = 'dial tcp PEER: connect: connection refused';
const timeout = 'dial tcp PEER: i/o timeout';
const expired = `tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time ${ago(0)} is after ${ago(day)}`;
const otherCa = 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
const both = (lines: readonly string[]) => ({ cp1: lines, cp2: lines });
const quiet = [etcdLine(0, 'info', 'finished scheduled compaction')];

async function reasonsIn(files: Files): Promise<string[]> {
	return (await judgeBundle(files)).causes.map(({ because }) => because);
}

describe('The logs of the members of etcd that work', () => {
	it('show a member that does not run, although its pod is listed as ready', async () => {
		const { causes, isUrgent } = await judgeBundle(dump(both(probes(3, refused))));
		assert.deepEqual(
			causes.map(({ because, location }) => [because, location?.file.replace(/.*kube-system./, ''), location?.line]),
			[['cp3 is not running', 'etcd-cp1/logs.txt', 7]],
		);
		assert.match(causes[0]?.action ?? '', /quorum diagnose --ssh cp3/);
		assert.ok(isUrgent);
	});

	it('give way to the reason in its own log', async () => {
		const cp3 = [
			etcdLine(
				40,
				'panic',
				'tocommit(96) is out of range [lastIndex(1)]. Was the raft log corrupted, truncated, or lost?',
			),
		];
		assert.deepEqual(await reasonsIn(dump({ ...both(probes(3, refused)), cp3 })), ['cp3 has lost its data directory']);
	});

	it('blame the member that all others miss, and not those that it misses', async () => {
		const cp3 = [...probes(1, timeout), ...probes(2, timeout)];
		assert.deepEqual(await reasonsIn(dump({ ...both(probes(3, timeout)), cp3 })), [
			'cp3 is cut off from all other members',
		]);
		assert.deepEqual(await reasonsIn(dump(both(probes(3, timeout)))), ['cp3 is not responding']);
	});

	it('do not take a frozen member, which they name only by its ID, for one that is cut off', async () => {
		const cp3 = [etcdLine(45, 'info', 'finished scheduled compaction')];
		const logs = { ...both(probes(3, 'net/http: TLS handshake timeout')), cp3 };
		assert.deepEqual(await reasonsIn(dump(logs)), ['cp3 is not responding']);
	});

	it('name only the connection if one member alone has the error', async () => {
		for (const error of [refused, timeout, `Get "https://PEER/version": ${expired}`]) {
			const { causes, text } = await judgeBundle(dump({ cp1: probes(3, error), cp2: quiet, cp3: quiet }));
			assert.deepEqual(
				causes.map(({ because }) => because),
				['cp1 cannot connect to the peer port of cp3'],
			);
			assert.doesNotMatch(text, /is missing|Renew/);
		}
	});

	it('give one cause for a member that misses all others, if only its log was saved', async () => {
		const cp3 = [...probes(1, timeout), ...probes(2, timeout)];
		assert.deepEqual(await reasonsIn(dump({ cp3 })), ['cp3 cannot connect to the peer port of cp1 and cp2']);
	});

	it('do not take a firewall that rejects for a member that has stopped', async () => {
		assert.deepEqual(await reasonsIn(dump({ ...both(probes(3, refused)), cp3: quiet })), [
			'cp1 and cp2 cannot connect to the peer port of cp3',
		]);
	});

	it('name the connections that keep failing with any other error', async () => {
		for (const error of ['read tcp 10.0.0.1:40000->PEER: read: connection reset by peer', 'tls: an unknown alert']) {
			assert.deepEqual(await reasonsIn(dump(both(probes(3, error)))), [
				'cp1 and cp2 cannot connect to the peer port of cp3',
			]);
		}
	});

	it('say what is wrong with a certificate', async () => {
		const cp3 = rejections(1, 'remote error: tls: bad certificate');
		assert.deepEqual(await reasonsIn(dump({ ...both(rejections(3, expired)), cp3 })), [
			'the peer certificate of cp3 expired on 2026-03-09',
		]);
		// Only the leader logs the address with the ID.
		const fields = { 'remote-member-id': 'a3', error: `Get "https://10.0.0.3:2380/version": ${otherCa}` };
		const cp1 = [...probes(3, otherCa), etcdLine(0, 'warn', 'failed to reach the peer URL', fields)];
		assert.deepEqual(await reasonsIn(dump({ cp1, cp2: probes(3, otherCa) })), [
			'cp3 has a peer certificate from another CA',
		]);
	});

	it('say so, too, if the kubelet of that member cannot report', async () => {
		const silent = listOf(...nodes.slice(0, 2), makeNode('cp3', '10.0.0.3', 'Unknown', 20));
		const cp3 = rejections(1, 'remote error: tls: bad certificate');
		assert.deepEqual(await reasonsIn(dump({ ...both(rejections(3, expired)), cp3 }, { 'nodes.json': silent })), [
			'the peer certificate of cp3 expired on 2026-03-09',
		]);
		assert.deepEqual(await reasonsIn(dump(both(probes(3, refused)), { 'nodes.json': silent })), ['cp3 is not running']);
	});

	it('show a member whose node is gone', async () => {
		const { causes } = await judgeBundle(dump({ ...both(probes(4, timeout)), cp3: probes(4, timeout) }));
		assert.equal(causes[0]?.because, '10.0.0.4 is not responding');
		assert.match(causes[0]?.evidence.join() ?? '', /No listed pod of etcd has this address/);
	});

	it('explain a table of pods, with or without addresses', async () => {
		const transcript = (isWide: boolean, log: readonly string[], node = 'cp1'): Files => {
			const rows = numbers.flatMap(index =>
				['etcd', 'kube-apiserver'].map(component => {
					const name = `${component}-cp${index}`.padEnd(21);
					const ready = component === 'kube-apiserver' && index === 3 ? '0/1' : '1/1';
					return `${name}${ready}     Running   0          20d${isWide ? `   10.0.0.${index}   cp${index}` : ''}`;
				}),
			);
			const head = `NAME                 READY   STATUS    RESTARTS   AGE${isWide ? '   IP         NODE' : ''}`;
			return {
				'a.txt': [
					'$ kubectl -n kube-system get pods',
					head,
					...rows,
					`$ kubectl -n kube-system logs etcd-${node}`,
					...log,
				],
			};
		};
		assert.deepEqual(await reasonsIn(transcript(true, rejections(3, expired))), [
			'the peer certificate of cp3 expired on 2026-03-09',
		]);
		assert.deepEqual(await reasonsIn(transcript(true, probes(3, timeout))), [
			'cp1 cannot connect to the peer port of cp3',
		]);
		const rejected = rejections(1, 'remote error: tls: bad certificate');
		assert.deepEqual(await reasonsIn(transcript(true, rejected, 'cp3')), [
			'the other members reject the peer certificate of cp3',
		]);
		const { causes, text } = await judgeBundle(transcript(false, rejections(3, expired)));
		assert.equal(causes[0]?.because, 'the peer certificate of 10.0.0.3 expired on 2026-03-09');
		assert.doesNotMatch(text, /No listed pod/);
	});

	it('get the steps of OpenShift beside a table of its pods', async () => {
		const rows = numbers.map(
			index => `etcd-cp${index}   4/4     Running   0          20d   10.0.0.${index}   cp${index}`,
		);
		const head = [
			'$ oc get pods -n openshift-etcd -o wide',
			'NAME       READY   STATUS    RESTARTS   AGE   IP         NODE',
		];
		const log = ['$ oc logs -n openshift-etcd etcd-cp1 -c etcd', ...rejections(3, expired)];
		const [cause] = (await judgeBundle({ 'a.txt': [...head, ...rows, ...log] })).causes;
		assert.match(cause?.because ?? '', /certificate of cp3 expired/);
		assert.doesNotMatch(cause?.action ?? '', /kubeadm/);
	});

	const noFaults = {
		'a peer that has connected since': [
			...probes(3, refused, 30, 5),
			etcdLine(3, 'info', 'peer became active'),
			...probes(3, refused, 0),
		],
		'errors after which the log goes on': [...probes(3, refused, 80, 40), ...quiet],
		'errors of yesterday at the end of a log': probes(3, refused, day + 30, day),
		'one failed attempt': probes(3, refused, 0),
		'a client, in the words of etcd 3.5': rejections(3, expired, 'rejected connection'),
		'a stranger at the peer port': rejections(9, otherCa),
	};
	for (const [name, lines] of Object.entries(noFaults)) {
		it(`show no fault with ${name}`, async () => {
			const { causes, failed } = await judgeBundle(dump(both(lines)));
			assert.deepEqual([causes, failed.filter(check => check.includes('peer'))], [[], []]);
		});
	}

	it('are no reason for the fault of another pod on their node', async () => {
		const cp1 = every(5, 930, 900).map(age =>
			etcdLine(age, 'warn', 'failed to apply request', { error: 'etcdserver: no space' }),
		);
		const all = listOf(...pods, makePod('kube-scheduler', 'cp1', { isReady: false, endedAgo: 30 }));
		const { causes, failed } = await judgeBundle(dump({ cp1 }, { 'kube-system/pods.json': all }));
		assert.ok(failed.some(check => check.startsWith('kubernetes/control-plane-pod')));
		assert.deepEqual(causes, []);
	});

	it('are read of a live cluster only if its members were not queried and a part of the control plane fails', () => {
		const read = (isReady: boolean, isEtcdUnasked: boolean, endpoints = [{}]) => {
			const slice = {
				apiVersion: 'discovery.k8s.io/v1',
				kind: 'EndpointSlice',
				metadata: { namespace: 'default', name: 'kubernetes', uid: '' },
				endpoints,
			};
			const all = [...pods, makePod('kube-apiserver', 'cp3', { isReady }) as KubeObject];
			const clues = {
				pods: all,
				nodes: [],
				leases: [],
				silent: [],
				withLogs: false,
				isEtcdUnasked,
				endpointSlices: [slice],
			};
			return wantedLogs(clues, collectedAt).filter(({ container }) => container === 'etcd').length;
		};
		assert.deepEqual([read(false, true), read(true, true), read(false, false), read(true, true, [])], [3, 0, 0, 3]);
	});
});
