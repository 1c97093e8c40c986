import assert from 'node:assert/strict';
import { defaultSettings } from '../../../src/engine/check.ts';
import { diagnose } from '../../../src/engine/diagnose.ts';
import { explain } from '../../../src/engine/explain.ts';
import { headlineOf } from '../../../src/report/headline.ts';
import { logCauses } from '../../../src/causes/of-logs.ts';
import { logChecks } from '../../../src/logs/checks/index.ts';
import { newLogTally } from '../../../src/logs/log-of.ts';
import { now } from '../../support/facts.ts';

function headline(document: string, ...lines: readonly string[]): string | undefined {
	const tally = newLogTally();
	lines.forEach(line => tally.add(line));
	const facts = { now, logs: [tally.digest(document)] };
	const about = { name: '', takenAt: now, causes: logCauses };
	return headlineOf(explain(diagnose(logChecks, { facts, gaps: {} }, defaultSettings, about)));
}

const failed = (error: string) => `E0112 08:00:00.000001    9 run.go:74] "command failed" err=${JSON.stringify(error)}`;
const etcd = (level: string, msg: string, error?: string) =>
	JSON.stringify({ level, ts: '2026-01-12T08:00:00.000Z', caller: 'embed/etcd.go:1', msg, error });
const k3s = (level: string, msg: string) => `time="2026-01-12T08:00:00Z" level=${level} msg=${JSON.stringify(msg)}`;

describe('the headline of a log', () => {
	it('keeps the operation before the few words of a system error', () => {
		assert.match(headline('k.log', failed('failed to add a route: invalid argument')) ?? '', /add a route: invalid/);
	});

	it('is the last error if systemd reports a failed exit', () => {
		const error = 'Jan 12 08:00:00 a kubelet[9]: E0112 08:00:00.000001 9 server.go:206] "Failed to load" err=';
		const unusable = `${error}"failed to load Kubelet config file /etc/k.yaml, error failed to decode: x"`;
		const exit = (status: string) =>
			`Jan 12 08:00:00 a systemd[1]: kubelet.service: Main process exited, code=exited, status=${status}`;
		assert.match(headline('k.log', unusable, exit('1/FAILURE')) ?? '', /kubelet cannot use \/etc\/k\.yaml/);
		const unknown = `${error}"never seen before"`;
		assert.match(headline('k.log', unknown, exit('1/FAILURE')) ?? '', /kubelet stopped: .*never seen before/);
		assert.equal(headline('k.log', unknown, exit('0/SUCCESS')), undefined);
	});

	for (const [document, line, says] of [
		['kubelet.log', failed('failed to parse kubelet flag: unknown flag: --old'), 'kubelet has no flag --old'],
		['kubelet.log', failed('failed to run Kubelet: running with swap on is not supported'), 'while swap is enabled'],
		['kubelet.log', failed('failed to run Kubelet: never seen before'), 'kubelet stopped: never seen before'],
		['0.log', '2026-01-12T08:00:00.1Z stderr F Error: unknown flag: --old', 'the component has no flag --old'],
		['0.log', '10.0.0.1: 2026-01-12T08:00:00.1Z stderr F Error: invalid argument "x" for "--v" flag: y', '"x" of --v'],
		['pods/kube-apiserver-a/0.log', 'Error: [--a and --b are required flags]', 'kube-apiserver stopped: [--a and --b'],
		['a.log', `Jan 12 08:00:00 a k3s[1]: ${k3s('fatal', 'token CA hash does not match')}`, 'K3s token does not match'],
		[
			'a.log',
			k3s('info', 'Failed to test etcd connection: this server is a not a member of the etcd cluster. Found [b]'),
			'[b]',
		],
		['a.log', 'Jan 12 08:00:00 a etcd[1]: tocommit(9) is out of range [lastIndex(0)]', 'has lost its data directory'],
		['a.log', 'Jan 12 08:00:00 a etcd[1]: tocommit(9) is out of range [lastIndex(3)]', 'has lost its data directory'],
		['a.log', 'Jan 12 08:00:00 a etcd[1]: tocommit(99) is out of range [lastIndex(40)]', 'was started with old data'],
		['etcd.log', 'fatal error: fault', 'the data directory of this member is damaged'],
		['a.log', etcd('panic', 'removed all voters'), 'cannot use its data with this etcd version'],
		[
			'a.log',
			etcd('fatal', 'invalid downgrade; server version is lower than determined cluster version'),
			'runs an older etcd version than the cluster',
		],
		[
			'a.log',
			etcd('warn', 'rejected connection on client endpoint', 'tls: x509: certificate has expired or is not yet valid'),
			'rejects clients with an expired certificate',
		],
		[
			'a.log',
			'Jan 12 08:00:00 a etcd[1]: error verifying flags, -x is required',
			'error verifying flags, -x is required',
		],
		[
			'a.log',
			k3s('info', 'server is not ready: Node password rejected, duplicate hostname'),
			'rejects the node password',
		],
		[
			'k3s.log',
			k3s('fatal', 'flag provided but not defined: -disable servicelb'),
			'K3s has no flag -disable servicelb',
		],
		[
			'a.log',
			'Jan 12 08:00:00 a systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.',
			'this member was killed',
		],
		[
			'a.log',
			'Jan 12 08:00:00 a systemd[1]: kubelet.service: Main process exited, code=exited, status=203/EXEC',
			'the program of kubelet',
		],
		[
			'a.log',
			'2026-01-12 08:00:00.1 W | rafthttp: health check for peer a could not connect: x509: certificate is valid for b, not c',
			'valid for b, but not for c',
		],
		[
			'etcd2.log',
			'2015/06/23 12:24:40 rafthttp: request ignored due to cluster ID mismatch got 1 want 2',
			'different clusters',
		],
		[
			'k3s.log',
			k3s('fatal', 'building kine: dial tcp db.example.com:3306: connect: connection refused'),
			'K3s cannot reach db.example.com:3306',
		],
	] as const) {
		it(`is the cause: ${says}`, () => {
			assert.match(headline(document, line), new RegExp(RegExp.escape(says), 'i'));
		});
	}

	it('names an error without a format if other lines are from Kubernetes', () => {
		const version = 'I0112 08:00:00.000001    1 server.go:153] Version: v1.30.0';
		const error = 'Error: error while parsing encryption provider configuration file "/a.yaml": not base64';
		assert.match(
			headline('kube-apiserver.log', version, error) ?? '',
			/kube-apiserver cannot use \/a\.yaml: not base64/,
		);
		assert.equal(headline('notes.log', 'Drain each node first.'), undefined);
	});

	for (const [message, expected] of [
		[
			`"Could not process manifest file" err="/m/a.yaml: couldn't parse as pod(yaml: line 2: x), please check config file"`,
			/cannot use \/m\/a\.yaml: yaml: line 2/,
		],
		[
			'"Skipping pod synchronization" err="PLEG is not healthy: pleg was last seen active 4m ago"',
			/container runtime does not list/,
		],
		[
			'failed to list *core.Secret: unable to transform key "/registry/secrets/a/b": no matching prefix found',
			/cannot decrypt \/registry\/secrets\/a\/b/,
		],
		[
			'Failed calling webhook, failing closed policy.example.com: context deadline exceeded',
			/webhook policy\.example\.com fails/,
		],
		[
			'createTransport failed to connect to {Addr: "127.0.0.1:2379"}. Err: x509: certificate has expired or is not yet valid: current time 2026-03-02T10:00:00Z is after 2026-03-01T10:00:00Z',
			/certificate of etcd at 127\.0\.0\.1:2379 has expired/,
		],
	] as const) {
		it(`names why a running component does not work: ${expected.source}`, () => {
			assert.match(headline('a.log', `E0112 08:00:00.000001    9 a.go:1] ${message}`) ?? '', expected);
		});
	}

	it('is missing after a successful start', () => {
		const started = 'I0112 08:00:09.000001    9 server.go:1254] "Started kubelet"';
		assert.equal(
			headline('kubelet.log', failed('failed to run Kubelet: running with swap on is not supported'), started),
			undefined,
		);
	});

	it('names the API server if the kubelet does not register with it after its start', () => {
		const refused = Array.from(
			{ length: 5 },
			() =>
				'E0112 08:00:00.000001    9 a.go:1] "Unable to register" err="Post \\"https://10.0.0.1:6443/api/v1/nodes\\": dial tcp 10.0.0.1:6443: connect: connection refused"',
		);
		const registered = 'I0112 08:00:09.000001    9 a.go:1] "Successfully registered node" node="a"';
		assert.match(
			headline('kubelet.log', ...refused) ?? '',
			/kubelet cannot reach the API server at 10\.0\.0\.1:6443: connection refused/,
		);
		assert.equal(headline('kubelet.log', ...refused, registered), undefined);
	});

	it('does not count errors of K3s that are retried', () => {
		assert.equal(headline('a.log', k3s('error', 'Failed to watch node to update hosts')), undefined);
	});
});
