import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { until } from '../support/operations.ts';
import { freePort } from '../support/ports.ts';
import { ServerProcess } from '../support/server-process.ts';

describe('The commands that maintenance plans print', () => {
	const name = "cp 2's $(touch expanded)";
	let cluster: Cluster;
	let added: ServerProcess | undefined;

	before(async () => {
		cluster = await startCluster({ size: 1, heartbeatMs: 200, electionMs: 2000 });
	});
	after(async () => {
		await added?.end('SIGKILL');
		await cluster.close();
	});

	const programs = () => dirname(cluster.member(0).binaries.etcd);
	const shell = async (command: string) => {
		const env = { PATH: `${programs()}:${process.env.PATH}` };
		return (await promisify(execFile)('sh', ['-c', command], { cwd: cluster.dir, env })).stdout;
	};
	const printed = async (command: string, ...args: string[]) => {
		const flags = ['--endpoints', cluster.endpoints.join(), '--dry-run'];
		const { code, stdout, stderr } = await quorum([...command.split(' '), ...flags, '--', ...args]);
		assert.equal(code, 0, stderr);
		return [...stdout.matchAll(/^```sh\n([^]*?)\n```$/gm)].map(([, text = '']) => text);
	};
	const follow = async (command: string, ...args: string[]) => {
		for (const each of await printed(command, ...args)) await shell(each);
	};

	it('write a value that looks like a flag, compact and defragment', async () => {
		await follow('keys put', 'a key', '-1');
		await follow('compact');
		await follow('defrag');
		assert.equal(await cluster.etcdctl(['get', 'a key', '--print-value-only']), '-1\n');
	});

	it('add, start and promote a member, and later move its data aside only after it has stopped', async () => {
		const [peer, client] = [`http://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${await freePort()}`];
		const [add = '', start = '', promote = ''] = await printed('member add', name, peer);
		await shell(add);
		await assert.rejects(shell(start), /OTHER_FLAGS: set it to/);
		const lib = join(cluster.dir, 'lib');
		const others = `--data-dir=${lib}/etcd --listen-peer-urls=${peer} --listen-client-urls=${client} --advertise-client-urls=${client}`;
		const script = `cd ${cluster.dir}; OTHER_FLAGS='${others}'; exec ${programs()}/${start}`;
		added = new ServerProcess(name, 'sh', ['-c', script]);
		added.launch();
		await added.ready(async () => (await cluster.etcdctl(['member', 'list'])).includes(name));
		const isPromoted = () =>
			shell(promote).then(
				() => true,
				(error: Error) => (assert.match(error.message, /in sync with leader/), false),
			);
		await until(isPromoted, 'the promotion');
		assert.ok((await cluster.etcdctl(['member', 'list'])).includes(`${name}, ${peer}, ${client}, false`));
		assert.ok(!existsSync(join(cluster.dir, 'expanded')));

		const manifests = join(cluster.dir, 'manifests');
		const move = (await printed('member replace', name)).find(each => each.includes(' mv ')) ?? '';
		await assert.rejects(shell(move), /DATA_DIR/, 'the plan does not know the directory on the host');
		const data = join(lib, 'etcd');
		const here = `DATA_DIR=${data}; ${move.replace('/etc/kubernetes/manifests', manifests)}`;
		assert.match(await shell(here), /Not moved/, 'while etcd runs');
		await added.end('SIGKILL');
		mkdirSync(manifests);
		writeFileSync(join(manifests, 'etcd.yaml'), '');
		assert.match(await shell(here), /Not moved/, 'while the kubelet would start etcd again');
		rmSync(manifests, { recursive: true });
		assert.equal(await shell(here), '');
		const [aside = '', ...rest] = readdirSync(data);
		assert.match(aside, /^member-\d/);
		assert.deepEqual([rest, existsSync(join(data, aside, 'snap', 'db'))], [[], true]);
	});
});
