// etcd and sshd are real. The kubelet is a double.
import assert from 'node:assert/strict';
import { runForReport } from '../support/report-table.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';

describe('A single member whose disk is not mounted', function () {
	this.timeout(120_000);
	let cluster: StaticPodCluster;
	before(async () => (cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' })));
	after(() => cluster?.close());

	it('is named as the cause, and the steps bring its keys back and keep both directories', async () => {
		const { configFile, dir } = cluster.hosts;
		const diagnose = () =>
			runForReport(['diagnose', '--ssh', 'cp-1', '--ssh-config', configFile, '--window', '0', '--timeout', '20s'], dir);
		const onHost = (script: string) => cluster.hosts.run('cp-1', script);
		await cluster.etcdctl(['put', 'old', 'before']);
		await onHost(`systemctl stop etcd
			mkdir -p /var/lib/volume && mv /var/lib/etcd/member /var/lib/volume/
			sed -i 's,/var/lib/etcd,/var/lib/etcd/data,' /etc/default/etcd
			mkdir -m 700 /var/lib/etcd/data && chmod 700 /var/lib/volume
			echo '/var/lib/volume /var/lib/etcd/data none bind,nofail 0 0' >/etc/fstab
			systemctl start --no-block etcd`);
		await cluster.etcdctl(['put', 'new', 'after']);

		const { code, report } = await diagnose();
		assert.match(
			report.summary ?? '',
			/missing on cp-1 because etcd started empty while \/var\/lib\/etcd\/data was not/,
		);
		assert.doesNotMatch(report.summary ?? '', /works|is up/);
		assert.equal(code, 1);

		for (const command of report.causes?.[0]?.steps.flatMap(({ commands = [] }) => commands) ?? []) {
			await onHost(command);
		}
		assert.match(await cluster.etcdctl(['get', 'old']), /before/);
		await onHost('grep -rq after /var/lib/etcd/data.before-mount/member');
		const causes = (await diagnose()).report.causes?.map(({ cause }) => cause);
		assert.ok(causes && !causes.includes('host/data-not-mounted'));
	});
});
