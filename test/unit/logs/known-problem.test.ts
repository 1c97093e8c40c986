import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { topics } from '../../../src/logs/rules/topics.ts';
import { toFindingsText } from '../../../src/report/text.ts';
import { now } from '../../support/facts.ts';

async function judged(...lines: readonly string[]) {
	const report = await explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });
	const { exitCode, explained } = decideVerdict(report, { source: 'files' });
	return { exitCode, causes: explained.causes.map(({ because }) => because), text: toFindingsText(report, {}) };
}

const etcd = (second: number, level: string, msg: string, fields: object = {}) =>
	JSON.stringify({ level, ts: new Date(now + second * 1000), caller: 'etcdserver/server.go:1', msg, ...fields });
const drift = (second: number) => etcd(second, 'warn', 'prober found high clock drift', { 'clock-drift': '10s' });
const ready = (second: number) => etcd(second, 'info', 'ready to serve client requests');
const often = (line: (second: number) => string) => [1, 2, 3, 4, 5, 6].map(line);

describe('A message that has a check and a remedy, but no explanation of its own', () => {
	for (const [line, because, remedy, exitCode] of [
		[drift(0), 'the clocks of this member and a peer differ', 'NTP', 0],
		[
			'2026-03-02 17:00:29.475124 W | rafthttp: the clock difference against peer 7c1b is too high [10.1s > 1s]',
			'the clocks of this member and a peer differ',
			'NTP',
			0,
		],
		[
			etcd(0, 'warn', '80% of file descriptors are used'),
			'this member has too few free file descriptors',
			'LimitNOFILE',
			0,
		],
		[etcd(0, 'warn', 'found hash mismatch'), 'the etcd members have different data', 'Stop writes', 1],
		[etcd(0, 'warn', 'serving /health false; no leader'), 'etcd health checks are failing', 'other log lines', 1],
	] as const) {
		it(`is the cause: ${line.slice(-50)}`, async () => {
			const result = await judged(line);
			assert.deepEqual([result.causes, result.exitCode], [[because], exitCode]);
			assert.match(result.text, new RegExp(`^${because}\\.[^]*${remedy}`, 'i'));
		});
	}

	it('is a cause in the log of a running member only if it persists until the end', async () => {
		assert.equal((await judged(ready(0), ...often(drift))).causes.length, 1);
		assert.deepEqual((await judged(ready(0), drift(1))).causes, []);
		assert.deepEqual((await judged(ready(0), ...often(drift), etcd(3600, 'info', 'saved snapshot'))).causes, []);
	});

	it('is no cause if healthy members log it, too', async () => {
		const probed = (second: number) => etcd(second, 'warn', 'rejected connection on client endpoint', { error: 'EOF' });
		const slow = (second: number) => etcd(second, 'warn', 'apply request took too long');
		const lost = etcd(2, 'warn', 'lost TCP streaming connection with remote peer');
		assert.deepEqual((await judged(ready(0), ...often(probed), ...often(slow))).causes, []);
		assert.deepEqual(
			(await judged(ready(0), etcd(1, 'info', 'received signal; shutting down'), lost)).causes.filter(each =>
				each.includes('peer'),
			),
			[],
		);
		assert.deepEqual((await judged(etcd(0, 'warn', 'unrecognized environment variable'))).causes, []);
	});

	it('gives way to a message that says more', async () => {
		assert.deepEqual((await judged(drift(0), etcd(1, 'panic', 'walpb: crc mismatch'))).causes, [
			'the data directory of this member is damaged',
		]);
	});

	it('is no second cause beside the error that ended the program', async () => {
		assert.deepEqual((await judged(drift(0), etcd(1, 'panic', 'never seen'))).causes, [
			'this member stopped: never seen',
		]);
		assert.deepEqual((await judged(drift(0), etcd(1, 'panic', 'unexpected committed entry index'))).causes, [
			'the Raft state of this member is inconsistent',
		]);
	});

	it('can be a cause for every check that reports a fault', () => {
		const without = topics.filter(({ because, severity }) => because === undefined && severity !== 'info');
		assert.deepEqual(
			without.map(({ id }) => id),
			['log/exposed'],
		);
	});
});

describe('A cause in a copied text', () => {
	it('gives exit code 1 if it says "act now", also without a finding that is an error', async () => {
		const { text, exitCode } = await judged(
			'rpc error: code = Unavailable desc = connection error: desc = "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority"',
		);
		assert.match(text, /act now/);
		assert.equal(exitCode, 1);
	});

	it('has the name of its fault as its title', async () => {
		assert.match((await judged(etcd(0, 'panic', 'walpb: crc mismatch'))).text, /^1\. etcd: Data is damaged \(/m);
		assert.match(
			(await judged(etcd(0, 'fatal', 'read /a/b: input/output error'))).text,
			/^1\. etcd: Disk is failing or read-only \(/m,
		);
	});

	it('tells the load balancer of a K3s agent from its server, and has no stray quote', async () => {
		const causesFor = async (address: string) =>
			(await judged(`k3s[1]: msg="failed to get CA certs: Get \\"https://${address}/cacerts\\": EOF"`)).causes;
		assert.deepEqual(await causesFor('127.0.0.1:6444'), ['the load balancer of K3s on this node reaches no server']);
		assert.deepEqual(await causesFor('10.0.0.1:6443'), ['K3s cannot reach https://10.0.0.1:6443: EOF']);
	});
});
