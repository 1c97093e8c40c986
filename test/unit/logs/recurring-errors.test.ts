import assert from 'node:assert/strict';
import { explainLog } from '../../../src/logs/explain.ts';
import { findRecurringErrors } from '../../../src/logs/recurring-errors.ts';
import { readNodeRecordings } from '../../cluster/node-recordings.ts';

const start = Date.parse('2026-03-02T10:00:00Z');
const at = (second: number) => start + second * 1000;
const iso = (second: number) => new Date(at(second)).toISOString();
const klog = (second: number, message: string, level = 'E') =>
	`${level}${iso(second).slice(5, 10).replace('-', '')} ${iso(second).slice(11, 23)}000       1 file.go:1] ${message}`;
const every = (period: number, count: number, from = 0) => Array.from({ length: count }, (_, n) => from + n * period);
const find = (lines: string[], second: number, program = 'kubelet') =>
	findRecurringErrors(lines, { program, now: at(second) });

const odd = (second: number) => `cannot turn widget ${second * 7919}a4f1c from 10.0.0.1:${40_000 + second}`;
const refused =
	'"Error retrieving lease lock" err="Get \\"https://10.0.0.1:6443/apis/x\\": dial tcp 10.0.0.1:6443: connect: connection refused"';

describe('errors that recur and have not ended', () => {
	const formats = {
		klog: (second: number) => klog(second, odd(second)),
		JSON: (second: number) => JSON.stringify({ level: 'error', ts: iso(second), msg: odd(second) }),
		logfmt: (second: number) => `time="${iso(second)}" level=error msg="${odd(second)}"`,
		journal: (second: number) => `${iso(second)} cp1 kubelet[7]: ${klog(second + 7200, odd(second))}`,
		syslog: (second: number) => `Mar  2 ${iso(second).slice(11, 19)} cp1 kubelet[7]: ${odd(second)}`,
		CRI: (second: number) => `${iso(second)} stderr F ${odd(second)}`,
	};
	for (const [name, format] of Object.entries(formats)) {
		it(`are counted in ${name}, whatever their times, ports and IDs`, () => {
			const lines = every(5, 4).map(format);
			const [error, ...others] = find(lines, 17);
			assert.deepEqual(others, []);
			const { count, first, last, periodMs, line, layer } = error;
			assert.deepEqual(
				{ count, first, last, periodMs, line, layer },
				{ count: 4, first: at(0), last: at(15), periodMs: 5000, line: odd(15), layer: 'kubelet' },
			);
			assert.deepEqual(find(lines, 60), []);
		});
	}

	it('end by their own period', () => {
		const slow = every(300, 3).map(formats.klog);
		assert.equal(find(slow, 600 + 290).length, 1);
		assert.deepEqual(find(slow, 600 + 500), []);
		const backOff = [0, 10, 30, 70, 150].map(formats.klog);
		assert.equal(find(backOff, 150 + 160).length, 1);
	});

	it('are neither one burst nor separate incidents', () => {
		const burst = every(0.01, 12).map(formats.klog);
		assert.deepEqual(find(burst, 1), []);
		assert.deepEqual(find([0, 3600, 7200].map(formats.klog), 7201), []);
		assert.equal(find([0, 1, 2, 3600, 3601, 3602].map(formats.klog), 3603)[0].first, at(3600));
	});

	it('have their meaning, and end with a later success', () => {
		const lines = every(3, 4).map(second => klog(second, refused));
		assert.equal(find(lines, 10, 'kube-scheduler')[0].reason?.id, 'api-server/refused');
		assert.deepEqual(find([...lines, klog(10, '"Successfully acquired lease"', 'I')], 10, 'kube-scheduler'), []);
		assert.deepEqual(findRecurringErrors(lines, { program: 'kube-scheduler', now: at(10), since: at(5) }), []);
		assert.equal(explainLog(lines, 'kube-scheduler', 'it', { now: at(10) }).reasons.length, 1);
		assert.deepEqual(explainLog(lines, 'kube-scheduler', 'it', { now: at(600) }).reasons, []);
	});

	it('leave out the errors of a start that succeeded', () => {
		assert.deepEqual(find([...every(1, 5).map(formats.klog), klog(5, '"Started kubelet"', 'I')], 6), []);
	});

	it('include the error with which each run ends', () => {
		const run = (second: number) => [
			klog(second, 'Serving securely on 127.0.0.1:10257', 'I'),
			klog(second + 20, 'the widget is upside down', 'F'),
		];
		const [error] = find([...run(0), ...run(40)], 70, 'kube-controller-manager');
		assert.deepEqual([error.isFatal, error.count, error.layer], [true, 2, 'controllers']);
	});

	it('leave out the exits of a program that works again', () => {
		const exits = every(5, 3).map(
			second => `${iso(second)} stderr F ${klog(second, 'the widget is upside down', 'F')}`,
		);
		const booted = `time="${iso(20)}" level=info msg="containerd successfully booted in 0.1s"`;
		assert.equal(find(exits, 9000, 'containerd').length, 1);
		assert.deepEqual(find([...exits, booted], 21, 'containerd'), []);
	});

	it('take year and zone from the date of the file, also at the turn of the year', () => {
		const midnight = (Date.parse('2027-01-01T00:00:00Z') - start) / 1000;
		const lines = every(5, 4, midnight - 8).map(formats.klog);
		const writtenAt = at(midnight + 7 + 5 * 3600);
		const [error] = findRecurringErrors(lines, { program: 'kubelet', writtenAt, now: writtenAt + 1000 });
		assert.deepEqual([error.count, error.last], [4, writtenAt]);
	});

	it('keep their period in a log that is too long to keep whole', () => {
		const lines = every(1, 3000).map(second =>
			second % 120 === 0 ? formats.klog(second) : klog(second, `working on ${second}`, 'I'),
		);
		assert.equal(find(lines, 3000)[0].periodMs, 120_000);
	});

	it('put those of applications last, in their own layer', () => {
		const lines = every(5, 4).flatMap(second => [
			klog(second, '"Error syncing pod, skipping" err="open /data/x: permission denied" pod="shop/web"'),
			klog(second, '"Nameserver limits exceeded" err="some nameservers have been omitted"'),
			formats.klog(second),
		]);
		assert.deepEqual(
			find(lines, 16).map(({ layer }) => layer),
			['kubelet', 'workloads'],
		);
	});

	it('leave out what repeated diagnoses make etcd log', () => {
		const count = (msg: string) => {
			const lineAt = (second: number) => JSON.stringify({ level: 'warn', ts: iso(second), msg, 'user-name': 'etcd-1' });
			return find(every(5, 13).map(lineAt), 61, 'etcd').length;
		};
		assert.deepEqual(['cannot find a widget', 'cannot find a user for permission check'].map(count), [1, 0]);
	});

	describe('in the logs of real nodes', () => {
		const recordings = readNodeRecordings();
		const findAll = (name: string) =>
			JSON.parse(recordings[name]).facts.hosts.flatMap(({ state }) =>
				state.components.flatMap(({ component: program, log }) =>
					findRecurringErrors(log?.lines ?? [], { program, now: state.now, writtenAt: log?.writtenAt }).map(
						({ reason, line }) => `${program} ${reason?.id ?? line}`,
					),
				),
			);

		it('are none on a healthy node', () => {
			assert.deepEqual([...findAll('healthy'), ...findAll('reboot')], []);
		});

		it('show the fault, with or without a rule', () => {
			assert.ok(findAll('no-rbac').includes('kube-scheduler api-server/forbidden'));
			assert.match(findAll('static-pod-path').join('\n'), /^kubelet Unable to read config path/m);
		});
	});
});
