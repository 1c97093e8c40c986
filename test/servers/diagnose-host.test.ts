import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose, quorum, type JsonReport } from '../support/command-line.ts';
import { makePki } from '../support/pki.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';

/** Removes the double of the kubelet, and gives the unit of etcd another name and a journal. */
const setUp = `set -e
systemctl stop kubelet etcd
cd /etc/systemd/system
rm -r kubelet.service /var/lib/kubelet /etc/kubernetes
sed s/%p/etcd/ etcd.service >etcd3.service && rm etcd.service
echo StandardOutput=journal >>etcd3.service
echo 0123456789abcdef0123456789abcdef >/etc/machine-id
printf '[Journal]\\nStorage=volatile\\nReadKMsg=no\\nAudit=\\n' >../journald.conf
printf '[Service]\\nType=notify\\nExecStart=/lib/systemd/systemd-journald\\n' >journal.service
systemctl daemon-reload
systemctl start journal
systemctl start etcd3`;

/**
 * Starts etcd until the journal of its unit has the error. Unlike PID 1, the manager of a user does not tell journald whose output a
 * stream is. So the lines of a process belong to no unit if it has ended before journald looks at it.
 */
function failWith(error: string): string {
	return `until journalctl -u etcd3 | grep -q -- '${error}'; do
		systemctl reset-failed etcd3; systemctl restart etcd3
		until systemctl -q is-failed etcd3; do sleep 0.1; done; sleep 0.3
	done`;
}

describe('Diagnosis of a host with real systemd, journal and sshd', function () {
	this.timeout(60_000);
	let cluster: StaticPodCluster;
	let env: NodeJS.ProcessEnv;
	before(async () => {
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		env = { XDG_STATE_HOME: cluster.hosts.dir };
		await onHost(setUp);
		await cluster.etcdctl(['endpoint', 'health']);
	});
	after(() => cluster.close());

	const onHost = (script: string, stdin?: string): Promise<string> => cluster.hosts.run('cp-1', script, stdin);
	const quorumOnHost = (args: string): Promise<string> =>
		onHost(`'${process.execPath}' '${join(import.meta.dirname, '../../dist/cli.js')}' ${args} --window 0 2>&1 || true`);
	const ssh = (login: string): string[] => ['--ssh', login, '--ssh-config', cluster.hosts.configFile, '--window', '0'];
	const stepsOf = (report: JsonReport) => report.causes[0]?.steps ?? [];

	it('finds the member of a healthy host: with a hosts file, without sudo, and on the host without options', async () => {
		const { dir, configFile } = cluster.hosts;
		const file = join(dir, 'hosts.json');
		writeFileSync(file, JSON.stringify([{ name: 'cp-1', host: 'cp-1', unit: 'etcd3.service' }]));
		for (const args of [['--hosts', file, '--ssh-config', configFile, '--window', '0'], ssh('guest@cp-1')]) {
			const { report } = await diagnose(args, [], env);
			assert.deepEqual(
				[report.members.map(({ name, reachable }) => [name, reachable]), report.causes],
				[[['cp-1', true]], []],
			);
		}
		assert.match(await quorumOnHost('diagnose'), /^Diagnosing this machine[^]*its only etcd member is healthy/);
	});

	it('collects no secret of a unit, whatever its name', async () => {
		const dropIn = '/etc/systemd/system/etcd3.service.d/backup.conf';
		const text = '[Service]\n# planted1\nEnvironment=B2_ID=planted2\nExecStopPost=-/bin/true login planted3\nNice=-5\n';
		await onHost(`mkdir -p "$(dirname ${dropIn})"; cat >${dropIn}; systemctl daemon-reload`, text);
		const file = join(cluster.hosts.dir, 'collected.json');
		await quorum(['collect', file, ...ssh('cp-1')], env);
		await onHost(`rm ${dropIn}; systemctl daemon-reload`);
		const recording = readFileSync(file, 'utf8');
		assert.doesNotMatch(recording, /planted/);
		const { files } = JSON.parse(recording).facts.hosts[0].state;
		assert.equal(files.find(({ path }) => path === dropIn).text.split('\n')[4], 'Nice=-5');
	});

	it('prints the command that starts a stopped unit', async () => {
		await onHost('systemctl stop etcd3');
		const { code, report } = await diagnose(ssh('cp-1'), [], env);
		assert.equal(code, 1);
		for (const command of stepsOf(report).flatMap(({ commands }) => commands ?? [])) {
			await onHost(command);
		}
		assert.equal(await onHost('systemctl is-active etcd3'), 'active\n');
		await cluster.etcdctl(['endpoint', 'health']);
	});

	it('prints the commands that start a unit after its file was corrected', async () => {
		const unit = '/etc/systemd/system/etcd3.service';
		await onHost(`sed -i 's/.DAEMON_ARGS/--data-dirr=x &/' ${unit}; systemctl daemon-reload; ${failWith('data-dirr')}`);
		const { report } = await diagnose(ssh('cp-1'), [], env);
		await onHost(`sed -i 's/--data-dirr=x //' ${unit}`);
		for (const command of stepsOf(report).flatMap(({ commands }) => commands ?? [])) {
			await onHost(command);
		}
		await cluster.etcdctl(['endpoint', 'health']);
	});

	it('prints the command that gives the data directory to the user of the unit @release', async () => {
		const unit = '/etc/systemd/system/etcd3.service';
		// The user cannot reach the program in the cache of the tests.
		await onHost(`cp ${unit} /run/unit; install -m 755 "$(sed -n 's/^ExecStart=\\([^ ]*\\).*/\\1/p' ${unit})" /var/lib/etcd.bin
			mkdir -p /var/lib/bin; mv /var/lib/etcd.bin /var/lib/bin/etcd
			sed -i 's|^ExecStart=[^ ]*|User=guest\\nWorkingDirectory=/\\nExecStart=/var/lib/bin/etcd|' ${unit}
			systemctl daemon-reload; ${failWith('permission denied')}`);
		try {
			const { report } = await diagnose(ssh('cp-1'), [], env);
			const commands = stepsOf(report).flatMap(step => step.commands ?? []);
			assert.ok(commands.includes('chown -R guest /var/lib/etcd/member'), JSON.stringify(report.causes));
			for (const command of commands) {
				await onHost(command);
			}
			await cluster.etcdctl(['endpoint', 'health']);
		} finally {
			await onHost(`cp /run/unit ${unit}; systemctl daemon-reload; systemctl restart etcd3`);
		}
	});

	it('names the timeout that a slow login needs @release', async () => {
		await onHost(`echo 'sleep 5' >/etc/ssh/sshrc`);
		try {
			const { stdout, stderr } = await quorum(['diagnose', ...ssh('cp-1'), '--timeout', '1s'], env);
			const [, longer = ''] =
				/If the host is only slow, add `--timeout (\w+)`/.exec((stdout + stderr).replace(/\s+/g, ' ')) ?? [];
			assert.notEqual(longer, '', stdout + stderr);
			const { report } = await diagnose([...ssh('cp-1'), '--timeout', longer], [], env);
			assert.deepEqual(
				report.members.map(({ reachable }) => reachable),
				[true],
				report.summary,
			);
		} finally {
			await onHost('rm /etc/ssh/sshrc');
		}
	});

	it('names the line of the environment file at which etcd exits', async () => {
		const line = await onHost(`cp /etc/default/etcd /root/etcd; echo ETCD_SNAPSHOT_COUNT=many >>/etc/default/etcd
			${failWith('invalid value.*many')}; wc -l </etc/default/etcd`);
		const { stdout } = await quorum(['diagnose', ...ssh('cp-1')], env);
		await onHost('cp /root/etcd /etc/default/etcd');
		assert.match(stdout, /^.*SNAPSHOT_COUNT/);
		assert.match(stdout, new RegExp(`cp-1:/etc/default/etcd:${line.trim()}\\b`));
	});

	it('names the flag at which etcd exits, also from a recording without the logins in its file', async () => {
		await onHost(
			`printf 'ETCDCTL_USER=root:hunter2\\nDAEMON_ARGS=--bogus\\n' >>/etc/default/etcd; ${failWith('bogus')}`,
		);
		const file = join(cluster.hosts.dir, 'collected.json');
		await quorum(['collect', file, ...ssh('cp-1')], env);
		const { code, stdout } = await quorum(['diagnose', '--replay', file], env);
		assert.equal(code, 1);
		assert.match(stdout, /^.*bogus/);
		assert.doesNotMatch(readFileSync(file, 'utf8'), /hunter2/);
	});

	it("reads the certificates of kubeadm's folder without --manifests", async () => {
		const { server } = await makePki(join(cluster.hosts.dir, 'pki'), {
			server: { notAfter: new Date('2020-03-04T12:00:00Z') },
		});
		const command = ['etcd', '--name=cp-1', '--cert-file=/etc/kubernetes/pki/etcd/server.crt'];
		const pod = {
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: { name: 'etcd' },
			spec: { containers: [{ name: 'etcd', command }] },
		};
		await onHost(
			'mkdir -p /etc/kubernetes/pki/etcd; cat >/etc/kubernetes/pki/etcd/server.crt',
			readFileSync(server.cert, 'utf8'),
		);
		await onHost('mkdir /etc/kubernetes/manifests; cat >/etc/kubernetes/manifests/etcd.yaml', JSON.stringify(pod));
		assert.match(
			await quorumOnHost(`diagnose --details --endpoints ${cluster.member('cp-1').clientUrl}`),
			/expired on\s+2020-03-04/,
		);
	});
});
