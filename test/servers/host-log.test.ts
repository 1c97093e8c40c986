import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openHostLog } from '../../src/app/objects/host-log.ts';
import { followSource } from '../../src/app/objects/log-source.ts';
import { parseDestination } from '../../src/net/ssh/ssh-host.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

/** A double, because the test hosts have no journal. It prints its arguments for the unit k3s. */
const journalctl = '#!/bin/sh\ncase "$*" in *"-u k3s "*) echo "$*" ;; esac\n';

describe('A log over ssh @release', function () {
	this.timeout(120_000);
	const { signal } = new AbortController();
	let dir: string;
	let hosts: SshHosts;
	const open = (program: 'etcd' | 'kubelet', previous = false) =>
		openHostLog({ ssh: parseDestination('cp-1', hosts.configFile) }, program, previous);

	before(async () => {
		dir = makeTempDir('host-log');
		const program = join(dir, 'journalctl');
		writeFileSync(program, journalctl, { mode: 0o755 });
		hosts = await startSshHosts({ names: ['cp-1'], programs: {}, commands: { journalctl: program } });
		// The host has its own mounts, but shares this folder with the machine.
		await hosts.run('cp-1', 'mount -t tmpfs -o mode=700 tmpfs /var/log');
	});

	after(async () => {
		await hosts?.close();
		removeTempDir(dir);
	});

	it('is that of the static pod of etcd, with its new lines and its previous run', async () => {
		const folder = '/var/log/pods/kube-system_etcd-cp-1_abc/etcd';
		const write = (run: number, message: string) => {
			const line = `2026-01-01T00:00:00Z stderr F {"level":"info","ts":"2026-01-01T00:00:00Z","msg":"${message}"}\n`;
			return hosts.run('cp-1', `mkdir -p ${folder} && cat >>${folder}/${run}.log`, line);
		};
		await write(9, 'before');
		await write(10, 'one');
		const [current, previous] = [open('etcd'), open('etcd', true)];
		await current.read(signal, false);
		await write(10, 'two');
		assert.equal(await current.read(signal, true), true);
		assert.match(current.buffer.text(), /^\S+\tinfo\tone\n\S+\tinfo\ttwo\n.*Following .*10\.log on cp-1/);
		assert.equal(await previous.read(signal, false), false);
		assert.match(previous.buffer.text(), /^\S+\tinfo\tbefore\n.*End of the previous log/);
	});

	it('is that of the unit that runs the kubelet, and is not tried again after a failure', async () => {
		const [current, previous] = [open('kubelet'), open('kubelet', true)];
		await current.read(signal, false);
		assert.match(current.buffer.text(), /^-q -u k3s -n 1000 .*\n.*Following journalctl -u k3s on cp-1/);
		await previous.read(signal, false);
		assert.match(previous.buffer.text(), /^-q -u k3s -b -1 /);
		await hosts.host('cp-1').kill();
		assert.equal(await followSource(current, signal), false);
		assert.match(current.buffer.text(), /Following has ended/);
	});
});
