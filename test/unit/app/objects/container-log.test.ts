import assert from 'node:assert/strict';
import { ContainerLog } from '../../../../src/app/objects/container-log.ts';
import { followSource } from '../../../../src/app/objects/log-source.ts';
import { openKubeletLog } from '../../../../src/app/objects/node-log.ts';
import { PermissionError } from '../../../../src/model/permission.ts';
import { KubeletLogs } from '../../../support/kubelet-logs.ts';
import { crashing, podOf, restarted } from '../../../support/kubernetes-objects.ts';
import { OddApiServer, until } from '../../../support/odd-api-server.ts';

/** A double of the API server, to change a pod at exact moments. test/e2e/logs.test.ts has a real one. */
describe('A followed log', function () {
	this.timeout(20_000);
	let server, cluster, logs, pod, refusal, stop;
	const open = (previous = false) =>
		Object.assign(new ContainerLog(() => cluster, { namespace: 'default', pod: 'web', container: 'main' }, previous), {
			pauseMs: 10,
		});
	const lines = log => log.buffer.text().split('\n');
	const shows = (log, text) => until(text, () => log.buffer.text().includes(text), 10_000);

	before(async () => {
		server = await new OddApiServer().start();
		cluster = await server.open();
		server.answer = (_request, response, { pathname, search }) => {
			const path = pathname.endsWith('/log') ? '/containerLogs/default/web/main' : pathname.split('/proxy')[1];
			if (!path) response.writeHead(pod ? 200 : 404).end(JSON.stringify(pod ?? {}));
			else if (refusal) response.writeHead(refusal[0]).end(JSON.stringify({ message: refusal[1] }));
			else logs.respond(new URL(path + search, 'https://kubelet'), response, () => undefined);
			return true;
		};
	});
	beforeEach(() => {
		[logs, pod, refusal, stop] = [new KubeletLogs(), podOf('web'), undefined, new AbortController()];
	});
	afterEach(() => stop.abort());
	after(() => server.close());

	it('continues through a crash and a restart, and ends with its pod', async () => {
		logs.write('web/main', 'same', 'same');
		const log = open();
		await log.read(stop.signal, false);
		const following = followSource(log, stop.signal);
		await until('the stream', () => logs.followers('web/main') === 1);
		logs.write('web/main', 'same', 'boom');
		pod = podOf('web', { running: crashing({}, 0) });
		logs.exit('web/main');
		await shows(log, 'The container has ended: it exited with code 1. If it starts again');
		logs.write('web/main', 'again');
		pod = podOf('web', { running: restarted({}, 1) });
		await shows(log, 'again\n');
		pod = undefined;
		logs.exit('web/main');
		assert.equal(await following, false);
		assert.deepEqual(lines(log), [
			...['same', 'same', 'same', 'boom', '[Quorum] The container has restarted (restart 1).', 'again'],
			'[Quorum] The pod was deleted, so this log has ended.',
		]);
	});

	it('closes its stream when it is stopped, and later continues without a repetition', async () => {
		logs.write('web/main', 'one');
		const log = open();
		const following = followSource(log, stop.signal);
		await shows(log, 'one');
		stop.abort();
		assert.equal(await following, true);
		await until('the end of the stream', () => logs.followers('web/main') === 0);
		logs.write('web/main', 'two');
		await log.read(new AbortController().signal, false);
		assert.deepEqual(lines(log), ['one', 'two', '[Quorum] Following while this tab is visible.']);
	});

	it('says where lines may be missing, and cuts an endless line between words', async () => {
		logs.write('web/main', 'one');
		const log = open();
		await log.read(stop.signal, false);
		logs.write(
			'web/main',
			...Array.from({ length: 1001 }, () => 'more'),
			`long https://a:${'hunter2'.repeat(20_000)}@b`,
		);
		await log.read(stop.signal, false);
		assert.deepEqual([lines(log)[1], lines(log).at(-2)], ['[Quorum] Lines may be missing here.', 'long […]']);
	});

	it('has the previous run of a container that waits, and says why a new one has no log', async () => {
		logs.write('web/main', 'boom');
		logs.exit('web/main');
		pod = podOf('web', { running: crashing({ reason: 'OOMKilled' }) });
		for (const log of [open(), open(true)]) {
			await log.read(stop.signal, false);
			assert.match(log.buffer.text(), /^boom\n.*ran out of memory/);
		}
		pod = podOf('web', { running: { state: { waiting: { reason: 'ErrImagePull', message: 'not found' } } } });
		const log = open();
		assert.equal(await log.read(stop.signal, false), true);
		assert.match(log.buffer.text(), /has not started.*ErrImagePull: not found$/);
		await assert.rejects(open(true).read(stop.signal, false), /main has not restarted/);
	});

	it('names a missing permission and ends, but tries again if the kubelet refuses the API server', async () => {
		refusal = [403, 'pods "web" is forbidden'];
		await assert.rejects(open().read(stop.signal, false), PermissionError);
		const denied = open();
		assert.equal(await followSource(denied, stop.signal), false);
		assert.match(denied.buffer.text(), /has ended.*Requires permission to get pods\/log in default/);
		refusal = [403, 'Forbidden (user=kube-apiserver-kubelet-client, verb=get)'];
		const log = open();
		void followSource(log, stop.signal);
		await shows(log, 'Quorum tries again');
		logs.write('web/main', 'back');
		refusal = undefined;
		await shows(log, 'back\n[Quorum] Following');
	});

	it('of a kubelet gets only new lines, and is not a listing of files', async () => {
		const log = openKubeletLog(() => cluster, 'w-1', false);
		await assert.rejects(log.read(stop.signal, false), /kubelet of w-1 does not offer its log/);
		for (const journal of [['1 a', ' at x'], ['1 a', ' at x', '2 b', ' at x'], ['9 z']]) {
			logs.journal = journal;
			await log.read(stop.signal, true);
		}
		assert.deepEqual(lines(log).slice(0, -1), [
			'1 a',
			' at x',
			'2 b',
			' at x',
			'[Quorum] Lines may be missing here.',
			'9 z',
		]);
	});
});
