import assert from 'node:assert/strict';
import { defaultSettings } from '../../../src/engine/check.ts';
import { diagnose } from '../../../src/engine/diagnose.ts';
import { explain } from '../../../src/engine/explain.ts';
import { logCauses } from '../../../src/causes/of-logs.ts';
import { logChecks } from '../../../src/logs/checks/index.ts';
import { explainLog } from '../../../src/logs/explain.ts';
import { newLogTally } from '../../../src/logs/log-of.ts';
import { now } from '../../support/facts.ts';

function explained(texts: Record<string, readonly string[]>) {
	const logs = Object.entries(texts).map(([document, lines]) => {
		const tally = newLogTally();
		lines.forEach(line => tally.add(line));
		return tally.digest(document);
	});
	const about = { name: '', takenAt: now, causes: logCauses };
	return explain(diagnose(logChecks, { facts: { now, logs }, gaps: {} }, defaultSettings, about));
}

const causesOf = (texts: Record<string, readonly string[]>) => explained(texts).causes.map(({ because }) => because);
const klog = (level: string, message: string, error?: string) =>
	`${level}0112 08:00:00.000001    9 a.go:1] "${message}"${error ? ` err=${JSON.stringify(error)}` : ''}`;
const etcd = (second: number, level: string, msg: string, error?: string) =>
	JSON.stringify({ level, ts: new Date(now + second * 1000), caller: 'etcdserver/server.go:1', msg, error });
const often = (line: string) => Array.from({ length: 6 }, () => line);

const refused = often(
	klog(
		'E',
		'Unable to register node with API server',
		'Post "https://10.0.0.1:6443/api/v1/nodes": dial tcp 10.0.0.1:6443: connect: connection refused',
	),
);
const noEtcd = [
	...often(
		'W0112 08:00:00.000001 1 logging.go:55] grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:2379", }. Err: dial tcp 127.0.0.1:2379: connect: connection refused',
	),
	klog('E', 'command failed', 'error creating storage factory: context deadline exceeded'),
];
const damaged = ['panic: freepages: failed to get all reachable pages (page 0: invalid type: unknown<00>)'];

describe('The causes of several logs', () => {
	it('are only the lowest broken layer', () => {
		assert.deepEqual(causesOf({ 'kubelet.log': refused, 'kube-apiserver.log': noEtcd, 'etcd.log': damaged }), [
			'the data directory of this member is damaged',
		]);
	});

	it('are the lowest symptom if no log has the reason', () => {
		assert.deepEqual(causesOf({ 'kubelet.log': refused, 'kube-apiserver.log': noEtcd }), [
			'kube-apiserver cannot reach etcd at 127.0.0.1:2379: connection refused',
		]);
	});

	it('keep a symptom that the other fault cannot explain', () => {
		assert.deepEqual(causesOf({ 'kubelet.log': refused, 'kube-scheduler.log': ['Error: unknown flag: --old'] }), [
			'kube-scheduler has no flag --old',
			'kubelet cannot reach the API server at 10.0.0.1:6443: connection refused',
		]);
	});
});

describe('A lost leader', () => {
	const lost = [
		etcd(0, 'warn', 'lost TCP streaming connection with remote peer', 'EOF'),
		etcd(1, 'info', 'raft.node: a1 lost leader b2 at term 3'),
	];

	it('is a cause until another one is elected', () => {
		assert.deepEqual(causesOf({ 'etcd.log': lost }), ['this member has lost its peers and has no leader']);
		const { causes, risks } = explained({
			'etcd.log': [...lost, etcd(9, 'info', 'raft.node: a1 elected leader c3 at term 4')],
		});
		assert.deepEqual(causes, []);
		assert.match(risks.find(({ check }) => check === 'log/no-leader')?.findings[0].message ?? '', /It recovered at/);
	});
});

describe('The last lines of a component', () => {
	const idsOf = (component: string, lines: readonly string[]) =>
		explainLog(lines, component, component).reasons.map(({ id }) => id);

	it('have no reason if the errors are rare, usual or over', () => {
		const optional = klog('E', 'Failed to read a file', 'open /etc/a/b: no such file or directory');
		assert.deepEqual(idsOf('kubelet', [...refused.slice(0, 2), ...often(optional)]), []);
		assert.deepEqual(idsOf('kubelet', [...refused, klog('I', 'Successfully registered node')]), []);
	});

	it('show a symptom as such', () => {
		const [reason] = explainLog(refused, 'kubelet', 'the kubelet on cp3').reasons;
		assert.deepEqual([reason?.target, reason?.isSymptom], ['api-server', true]);
		assert.match(reason?.because ?? '', /^the kubelet on cp3 cannot reach/);
	});

	it('name the flag, and the end, in the format of a container log', () => {
		const { reasons, ending, lastError } = explainLog(
			['2026-01-12T08:00:00.1Z stderr F Error: unknown flag: --old'],
			'kube-apiserver',
			'it',
		);
		assert.deepEqual([reasons[0]?.flag, ending], ['old', 'error']);
		assert.match(lastError ?? '', /unknown flag: --old/);
	});

	it('ask for a replacement of a damaged member only', () => {
		assert.equal(explainLog(damaged, 'etcd', 'etcd').reasons[0]?.needsReplacement, true);
		assert.deepEqual(idsOf('kube-scheduler', damaged), []);
	});
});
