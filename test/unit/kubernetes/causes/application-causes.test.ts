import assert from 'node:assert/strict';
import { allCauses } from '../../../../src/app/checks-for.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { explain } from '../../../../src/engine/explain.ts';
import {
	chooseCrashLogs,
	findErrorLine,
	lastErrorIn,
} from '../../../../src/kubernetes/analysis/applications/last-error.ts';
import { findNamedService } from '../../../../src/kubernetes/analysis/applications/named-service.ts';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import type { Json, KubeObject } from '../../../../src/model/kubernetes.ts';
import { headlineOf } from '../../../../src/report/headline.ts';
import { stagedFacts, type Staging } from '../../../scenes/scene.ts';
import { now } from '../../../support/facts.ts';
import { ago, conditionsAs, controlPlaneNodeOf, crashing, kubeEventOf } from '../../../support/kubernetes-objects.ts';
import { nodeOf, podOf, serviceOfName, sliceOf, type PodParts } from '../../../support/kubernetes-objects.ts';

const checks = clusterChecks.filter(({ id }) => !/kubelet-access-denied|etcd-snapshot-failed/.test(id));

function diagnosed(staging: Staging) {
	const facts = stagedFacts({ nodes: [nodeOf('w-1')], ...staging });
	const about = { name: '', takenAt: now, causes: allCauses, kubernetes: { isReady: true } };
	const report = diagnose(checks, { facts, gaps: {} }, defaultSettings, about);
	assert.equal(report.crashed, undefined, report.notes.join('\n'));
	return explain(report);
}

const reasonsOf = (staging: Staging): string[] => diagnosed(staging).causes.map(({ because }) => because);
const failing = (name: string, parts: PodParts = {}): KubeObject =>
	podOf(name, { running: crashing(), states: { Ready: 'False' }, ...parts });
const logOf = (pod: string, line: string) => ({
	namespace: 'default',
	pod,
	container: 'main',
	previous: false,
	lines: [line],
});

describe('A failed Job', () => {
	const runOf = (name: string, minutes: number, phase = 'Failed'): KubeObject => {
		const terminated = { exitCode: phase === 'Failed' ? 6 : 0, reason: 'Error', finishedAt: ago(minutes) };
		const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name: 'load', uid: 'u', controller: true }];
		return failing(name, { phase, meta: { ownerReferences }, running: { ready: false, state: { terminated } } });
	};

	it('has the log of its last pod read, unless that is old or another pod has worked', () => {
		const read = (...pods: KubeObject[]) => chooseCrashLogs(pods, now).map(({ pod }) => pod.metadata.name);
		assert.deepEqual(read(runOf('a', 9), runOf('b', 5)), ['b']);
		assert.deepEqual(read(runOf('a', 9), runOf('b', 5, 'Succeeded')), []);
		assert.deepEqual(read(runOf('a', 3000)), []);
	});

	it('is reported with the end and the last error of that pod', () => {
		const conditions = [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded', lastTransitionTime: ago(5) }];
		const metadata = { name: 'load', namespace: 'default' };
		const jobs = [{ apiVersion: 'batch/v1', kind: 'Job', metadata, status: { conditions } }];
		const podLogs = [logOf('b', 'curl: (6) Could not resolve host: db')];
		const found = diagnosed({ jobs, pods: [runOf('b', 5)], podLogs });
		assert.match(JSON.stringify(found), /exited with code 6 – Its last error: curl: \(6\) Could not resolve host: db/);
	});
});

describe('The cause of a failing container', () => {
	it('is one for workloads with the same error, with commands for five of them', () => {
		const names = [...'abcdefg'];
		const podLogs = names.map(name => logOf(name, 'fatal: DB_URL is not set'));
		const [cause, ...others] = diagnosed({ pods: names.map(name => failing(name)), podLogs }).causes;
		assert.deepEqual([cause?.effect, others], ['7 Pods in namespace default keep restarting', []]);
		assert.equal(cause?.steps[0]?.commands?.length, 5);
	});

	it('is the last error of a script that ends with code 0', () => {
		const pods = [failing('web', { running: crashing({ exitCode: 0, reason: 'Completed' }) })];
		assert.equal(chooseCrashLogs(pods, now).length, 1);
		const [cause] = diagnosed({ pods, podLogs: [logOf('web', 'REGION is undefined')] }).causes;
		assert.equal(cause?.because, 'a container exits with "REGION is undefined"');
		assert.match(cause.evidence.join(), /can also be harmless/);
	});

	it('is the exception of Python, unless the program went on after it', () => {
		const lines = ['Traceback (most recent call last):', '  File "app.py", line 1', "KeyError: 'PORT'"];
		const last = '[ERROR] Worker failed to boot';
		assert.deepEqual(findErrorLine([...lines, last], 'main'), ["KeyError: 'PORT'"]);
		assert.deepEqual(findErrorLine([...lines, ...Array<string>(20).fill('served'), last], 'main'), [last]);
	});

	it('is the innermost exception of Java, also in a log with timestamps', () => {
		const trace = ['a.BeanException: no bean', '\tat a.B.c(B.java:1)', 'Caused by: a.SqlException: Access denied'];
		const lines = [...trace, '\t... 9 more'].map(line => `2026-03-02T19:29:30.123456789Z ${line}`);
		assert.deepEqual([lastErrorIn(findErrorLine(lines, 'main'), 'main')], ['a.SqlException: Access denied']);
	});

	it('is its crashes while the next run is not ready, unless a probe has answered since', () => {
		const running = {
			...crashing({ startedAt: ago(8), finishedAt: ago(7) }, 4),
			state: { running: { startedAt: ago(6) } },
		};
		const pod = failing('web', { container: { readinessProbe: { tcpSocket: { port: 80 } } }, running });
		assert.deepEqual(reasonsOf({ pods: [pod] }), ['a container exits with code 1']);
		const kubeEvents = [kubeEventOf('Unhealthy', pod, 'Readiness probe failed: statuscode: 404')];
		assert.match(reasonsOf({ pods: [pod], kubeEvents }).join(), /HTTP 404/);
	});

	it('has the last error of a container that runs, but is not ready', () => {
		const since = (minutes: number) => {
			const running = { ready: false, restartCount: 0, state: { running: { startedAt: ago(minutes) } } };
			return [failing('web', { container: { readinessProbe: { tcpSocket: { port: 80 } } }, running })];
		};
		assert.deepEqual(
			[0.1, 30].map(minutes => chooseCrashLogs(since(minutes), now).length),
			[0, 1],
		);
		const [cause] = diagnosed({ pods: since(30), podLogs: [logOf('web', 'error: no license')] }).causes;
		assert.match(cause.evidence.join(), /Its last error: error: no license/);
	});

	it('has that error whichever replica had its log read', () => {
		const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'u', controller: true }];
		const running = { ready: false, restartCount: 0, state: { running: { startedAt: ago(30) } } };
		const parts = { meta: { ownerReferences }, container: { readinessProbe: { tcpSocket: { port: 80 } } }, running };
		for (const name of ['web-a', 'web-b']) {
			const pods = [failing('web-a', parts), failing('web-b', parts)];
			const [cause] = diagnosed({ pods, podLogs: [logOf(name, 'error: no license')] }).causes;
			assert.match(cause.evidence.join(), /Its last error: error: no license/, name);
		}
	});

	it('is not the port of a probe that Istio has redirected', () => {
		const running = { ready: false, restartCount: 0, state: { running: { startedAt: ago(30) } } };
		const withPath = (path: string) => {
			const container = { ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 15020, path } } };
			return reasonsOf({ pods: [failing('web', { container, running })] }).join();
		};
		assert.match(withPath('/ready'), /connects to port 15020/);
		assert.equal(withPath('/app-health/main/readyz'), 'the readiness probe fails');
	});

	it('is the pod network if only pods in the network of the host have started again', () => {
		const terminated = { exitCode: 255, reason: 'Unknown', startedAt: ago(90), finishedAt: ago(20) };
		const running = { ready: false, restartCount: 0, state: { terminated } };
		const states = { Ready: 'False', PodReadyToStartContainers: 'False' };
		const lost = [...'abc'].map(name => failing(name, { running, states }));
		const pods = [...lost, podOf('agent', { spec: { hostNetwork: true } })];
		assert.match(reasonsOf({ pods }).join(), /^no pod on \S+ has regained its network$/);
		assert.doesNotMatch(reasonsOf({ pods: [...pods, podOf('web')] }).join(), /network/);
		const kubeEvents = lost.map(pod =>
			kubeEventOf('FailedCreatePodSandBox', pod, 'failed to setup network: no subnet'),
		);
		assert.match(reasonsOf({ pods, kubeEvents }).join(), /^the network plugin is failing on/);
	});

	it('says how to read the log if it was not read', () => {
		const [cause] = diagnosed({ pods: [failing('web')] }).causes;
		assert.equal(cause?.because, 'a container exits with code 1');
		assert.match(cause.action, /kubectl --namespace=default logs pod\/web --container=main/);
	});

	it('is the liveness probe without events, but only if the runs last as long as it takes to fail', () => {
		const container = { ports: [{ containerPort: 80 }], livenessProbe: { tcpSocket: { port: 81 } } };
		const after = (minutes: number) => [
			failing('web', { container, running: crashing({ exitCode: 137, startedAt: ago(3 + minutes) }) }),
		];
		assert.match(reasonsOf({ pods: after(1) }).join(), /^the liveness probe connects to port 81/);
		assert.deepEqual(reasonsOf({ pods: after(5) }), ['a container exits with code 137']);
	});

	it('is not a probe that failed once while the container crashed by itself', () => {
		const pod = failing('web', { container: { livenessProbe: { tcpSocket: { port: 80 } } } });
		const kubeEvents = [
			kubeEventOf('Unhealthy', pod, 'Liveness probe failed: dial tcp 10.1.0.1:80: connection refused'),
		];
		assert.deepEqual(reasonsOf({ pods: [pod], kubeEvents }), ['a container exits with code 1']);
	});

	it('is its command, also if only the last run has the message', () => {
		const ended = { reason: 'StartError', exitCode: 128, message: 'exec: "/run.sh": permission denied: unknown' };
		const running = { ...crashing(ended), state: { waiting: { reason: 'RunContainerError' } } };
		assert.deepEqual(reasonsOf({ pods: [failing('web', { running })] }), ['the command /run.sh is not executable']);
	});

	const readyAgain = (
		name: string,
		ended: { exitCode: number; minutes?: number; life?: number },
		restartCount = 4,
		age = 9000,
	) => {
		const { exitCode, minutes = 1, life = 8 } = ended;
		const last = crashing({ exitCode, startedAt: ago(minutes + life), finishedAt: ago(minutes) }, restartCount);
		const running = { ...last, ready: true, state: { running: { startedAt: ago(minutes - 0.25) } } };
		return podOf(name, { running, status: { startTime: ago(age) } });
	};

	it('is none if it ended with all others on its node', () => {
		const pods = ['a', 'b', 'c'].map(name => readyAgain(name, { exitCode: 255 }));
		const crash = ['a container exits with code 255'];
		assert.deepEqual(reasonsOf({ pods }), []);
		assert.deepEqual(reasonsOf({ pods: pods.slice(0, 1) }), crash);
		const survivor = podOf('d', { running: { state: { running: { startedAt: ago(60) } } } });
		assert.deepEqual(reasonsOf({ pods: [...pods, survivor] }), crash);
	});

	it('is none after minutes of work, unless its restarts are close together', () => {
		const ended = { exitCode: 1, minutes: 5 };
		assert.deepEqual(reasonsOf({ pods: [readyAgain('web', ended)] }), []);
		assert.deepEqual(reasonsOf({ pods: [readyAgain('web', ended, 4, 38)] }), ['a container exits with code 1']);
	});

	it('is a crash if a new pod has failed twice, and has just started again', () => {
		const ended = { exitCode: 1, minutes: 0.25, life: 2 };
		assert.deepEqual(reasonsOf({ pods: [readyAgain('web', ended, 2, 5)] }), ['a container exits with code 1']);
		assert.deepEqual(reasonsOf({ pods: [readyAgain('web', ended, 2)] }), []);
	});

	it('is none while it starts', () => {
		const container = { ports: [{ containerPort: 80 }], readinessProbe: { tcpSocket: { port: 81 } } };
		const running = { ready: false, state: { running: { startedAt: ago(0.5) } } };
		const status = { conditions: conditionsAs({ Ready: 'False' }, 0.5) };
		assert.deepEqual(reasonsOf({ pods: [podOf('web', { container, running, status })] }), []);
	});

	const database = serviceOfName('db', { selector: { app: 'db' }, clusterIP: '10.96.0.7', ports: [{ port: 5432 }] });

	it('is that of the Service that its error names', () => {
		const pods = [
			failing('web'),
			failing('db', { meta: { labels: { app: 'db' } }, running: crashing({ reason: 'OOMKilled' }) }),
		];
		const explainLine = (line: string) => reasonsOf({ pods, services: [database], podLogs: [logOf('web', line)] });
		for (const line of [
			'dial tcp 10.96.0.7:5432: connect: connection refused',
			"wget: can't connect to remote host (10.96.0.7): Connection refused",
			'error: no reply from db.default.svc.cluster.local.',
		]) {
			assert.deepEqual(explainLine(line), ['a container is running out of memory'], line);
		}
		for (const line of [
			'error: no table in db',
			'error: no reply from db.default.svc.example.com',
			'error: 10.96.0.70',
		]) {
			assert.equal(explainLine(line).length, 2, line);
		}
	});

	it('is not a Service that its error only mentions, unless that misses its pods', () => {
		const container = { ports: [{ containerPort: 5432 }] };
		const pods = [podOf('db', { meta: { labels: { app: 'db' } }, container })];
		const isBlamed = (spec: Json) => {
			const facts = stagedFacts({ pods, services: [{ ...database, spec: { ...database.spec, ...spec } }] });
			return findNamedService('error: wrong password for 10.96.0.7', 'default', facts).service !== undefined;
		};
		const specs = [{}, { selector: {} }, { ports: [{ port: 5432, targetPort: 5433 }] }];
		assert.deepEqual(specs.map(isBlamed), [false, false, true]);
	});

	it('is not a mentioned Service whose pods were not read', () => {
		const facts = stagedFacts({ pods: [], services: [database] });
		const findIn = (namespaces: string[]) => {
			const pods = { ...facts.pods, partial: { namespaces } };
			return findNamedService('error: wrong password for 10.96.0.7', 'web', { ...facts, pods }).service;
		};
		assert.equal(findIn(['web']), undefined);
		assert.equal(findIn(['web', 'default'])?.metadata.name, 'db');
	});

	it('names a port that the Service lacks, and blames no Service for a name outside of the cluster', () => {
		const withError = (line: string) =>
			reasonsOf({ pods: [failing('web')], services: [database], podLogs: [logOf('web', line)] });
		assert.match(
			withError('Error: connect ECONNREFUSED db:5433').join(),
			/port 5433 of the Service default\/db, which has only 5432/,
		);
		assert.match(withError('dial tcp: lookup db.example.com: no such host').join(), /^a container exits with "dial/);
	});

	it('comes after a stopped kubelet of the control plane, also for an add-on', () => {
		const nodes = [nodeOf('w-1'), controlPlaneNodeOf('cp-1', { states: { Ready: 'Unknown' } })];
		const { causes } = diagnosed({ nodes, pods: [failing('exporter', { namespace: 'kube-system' })] });
		assert.deepEqual(
			causes.map(({ impact }) => impact),
			['redundancy', 'workloads'],
		);
	});

	it('comes after a fault of a node, and hides no error of the control plane', () => {
		const lost = nodeOf('w-2', { states: { Ready: 'Unknown' } });
		assert.equal(
			diagnosed({ nodes: [nodeOf('w-1'), lost], pods: [failing('web')] }).causes[0]?.cause,
			'kubernetes/kubelet-stopped',
		);
		const unavailable = nodeOf('w-2', { states: { PIDPressure: 'True', NetworkUnavailable: 'True' } });
		assert.match(headlineOf(diagnosed({ nodes: [nodeOf('w-1'), unavailable], pods: [failing('web')] })) ?? '', /w-2/);
	});
});

describe('The cause of a pod without a node', () => {
	const pending = (message: string): KubeObject =>
		podOf('web', {
			node: '',
			phase: 'Pending',
			status: {
				conditions: conditionsAs({ PodScheduled: ['False', 'Unschedulable', message] }, 2),
				containerStatuses: [],
			},
		});

	it('is not a cordoned control plane while there are workers', () => {
		const nodes = [controlPlaneNodeOf('cp-1', { spec: { unschedulable: true, taints: [] } }), nodeOf('w-1')];
		const pods = [pending('0/2 nodes are available: 1 node(s) were unschedulable, 1 Insufficient cpu.')];
		assert.deepEqual(reasonsOf({ nodes, pods }), ['no node has enough free cpu']);
	});

	it('is the taint in the message if the nodes are not known', () => {
		const taints =
			'1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 2 node(s) had untolerated taint {team: ml}';
		assert.deepEqual(reasonsOf({ nodes: [], pods: [pending(`0/3 nodes are available: ${taints}.`)] }), [
			'they do not tolerate the taint team=ml',
		]);
	});
});

describe('A Service of a healthy application', () => {
	const labels = { app: 'db', role: 'primary' };
	const reasonsWith = (container: Record<string, Json>, ...services: KubeObject[]): string[] =>
		reasonsOf({
			pods: [podOf('db', { meta: { labels }, container: { ports: [{ containerPort: 5432 }], ...container } })],
			services,
			endpointSlices: services.map(({ metadata }) => sliceOf(metadata.name, metadata.name !== 'db-ro')),
		});
	const at = (name: string, targetPort: number, selector: Json = labels) =>
		serviceOfName(name, { selector, ports: [{ port: 1, targetPort }] });

	it('has no cause if it waits for pods of another role', () =>
		assert.deepEqual(reasonsWith({}, at('db-rw', 5432), at('db-ro', 5432, { ...labels, role: 'replica' })), []));

	it('has no cause for an undeclared port beside a Service for the declared one, or in an argument', () => {
		assert.deepEqual(reasonsWith({}, at('db', 5432), at('db-stats', 9187)), []);
		assert.deepEqual(reasonsWith({ args: ['--listen=:6432'] }, at('db', 6432)), []);
		assert.deepEqual(reasonsWith({}, at('db', 6432)), ['its targetPort is 6432, but its pods declare 5432']);
	});

	it('goes after a workload that is down, if its port is only doubtful', () => {
		const namespace = 'kube-system';
		const db = podOf('db', { namespace, meta: { labels }, container: { ports: [{ containerPort: 5432 }] } });
		const service = serviceOfName('db', { selector: labels, ports: [{ port: 1, targetPort: 6432 }] }, { namespace });
		const { causes } = diagnosed({ pods: [db, failing('web')], services: [service] });
		assert.deepEqual(
			causes.map(({ impact }) => impact),
			['workloads', 'load'],
		);
	});
});

describe('The log of an application', () => {
	it('is read for at most 20 containers, and first for add-ons', () => {
		const pods = [
			...Array.from({ length: 30 }, (_, index) => failing(`p${index}`)),
			failing('dns', { namespace: 'kube-system' }),
		];
		const chosen = chooseCrashLogs([podOf('well'), ...pods], now).map(({ pod }) => pod.metadata.name);
		assert.deepEqual([chosen.length, ...chosen.slice(0, 2)], [20, 'dns', 'p0']);
	});

	it('leaves only its last error', () => {
		const kept = (log: string): string[] => findErrorLine(log.split('\n'), 'main');
		assert.deepEqual(kept('Traceback (most recent call last):\n  File "a.py"\nKeyError: \'PORT\''), [
			"KeyError: 'PORT'",
		]);
		assert.deepEqual(kept('Exception in main\n\tat A.b\nCaused by: java.io.IOException: full\n\t... 3 more'), [
			'Caused by: java.io.IOException: full',
		]);
		assert.deepEqual(kept('user alice logged in\nbye'), []);
	});
});
