import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { backupCronJob, backupTimer, isPlainFolder } from '../../../src/operations/maintenance/backup-documents.ts';
import { distributions, guidance } from '../../../src/operations/maintenance/distributions.ts';

const options = { folder: '/var/backups/etcd', days: 9, image: 'registry.k8s.io/etcd:3.5.24-0' };

describe('Generated backup jobs', () => {
	it('are a CronJob that deletes old files only after a successful backup', () => {
		// The fields that the assertions use.
		const job = parse(backupCronJob(options)) as {
			kind: string;
			spec: {
				jobTemplate: {
					spec: { template: { spec: Record<'initContainers' | 'containers', { image: string; command: string[] }[]> } };
				};
			};
		};
		const { initContainers, containers } = job.spec.jobTemplate.spec.template.spec;
		assert.equal(job.kind, 'CronJob');
		assert.equal(initContainers[0]?.image, options.image);
		assert.deepEqual(initContainers[0]?.command.slice(-3), ['snapshot', 'save', '/backup/$(POD_NAME).db']);
		const script = containers[0]?.command.at(-1) ?? '';
		assert.match(script, /^cd \/backup$.*find \. -maxdepth 1 -name 'etcd-snapshot-\*\.db' -mtime \+9\)/ms);
		// Kubernetes would replace these.
		assert.doesNotMatch(script, /\$\$|\$\(\w+\)/);
		assert.match(backupCronJob(options), /^ {6}activeDeadlineSeconds: 3600$/m);
		// Prefix of the pod names, and therefore of the files.
		assert.match(backupCronJob(options), /^ {2}name: etcd-snapshot$/m);
	});

	it('are a service and a timer with escaped percent signs', () => {
		const text = backupTimer(options);
		assert.match(text, /ExecStart=.*\/var\/backups\/etcd\/etcd-snapshot-\$\$\(date -u \+%%Y%%m%%dT%%H%%M%%SZ\)\.db/);
		assert.match(text, /^cd \/var\/backups\/etcd$.*find \. -maxdepth 1 -name 'etcd-snapshot-\*\.db' -mtime \+9\)/ms);
		assert.match(text, /^TimeoutStartSec=3600$/m);
		assert.match(text, /UMask=0077/);
		assert.match(text, /OnCalendar=/);
	});
});

describe('The folder of generated backup jobs', () => {
	it('is rejected if it needs quoting', () => {
		const bad = ['', '/', 'etcd', '/a b', '/a/../b', '/a/', '/a;b', '/a$b', '/a"b', '/a\nb', '/.a', '//a'];
		assert.deepEqual(bad.filter(isPlainFolder), []);
		assert.deepEqual(['/var/backups/etcd', '/a', '/srv/b-1/c.d_e'].filter(isPlainFolder).length, 3);
	});
});

describe('Commands for distributions that manage etcd', () => {
	for (const distribution of distributions) {
		it(`exist with a reason for each operation with ${distribution}`, () => {
			const text = guidance(distribution);
			const sections = text.split('\n## ').slice(1);
			assert.ok(sections.length >= 5);
			assert.ok(
				sections.every(section => /^1\. \S.+|```sh\n.+\n```\n\n\S.+/ms.test(section)),
				text,
			);
		});
	}

	it('contain the service and the file of each', () => {
		assert.match(guidance('k3s'), /systemctl restart --no-block k3s\n/);
		assert.match(guidance('rke2'), /systemctl restart --no-block rke2-server\n/);
		assert.match(guidance('rke2'), /\/etc\/rancher\/rke2\/config\.yaml/);
		assert.match(guidance('talos'), /talosctl --nodes=NODE etcd snapshot/);
		assert.match(guidance('talos'), /etcd defrag.*etcd alarm disarm/);
		assert.doesNotMatch(guidance('talos') + guidance('openshift'), /systemctl|kubeadm|quorum member/);
	});
});

describe('The guide for snapshots', () => {
	for (const name of ['k3s', 'rke2'] as const) {
		it(`of ${name} says to keep the server token`, () => {
			const text = JSON.stringify(guidance(name));
			assert.match(text, new RegExp(`does not contain the server token.*/var/lib/rancher/${name}/server/token`));
			assert.doesNotMatch(text, /also saves the other files/);
		});
	}
});
