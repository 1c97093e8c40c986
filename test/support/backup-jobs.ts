import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { run } from '../../scripts/setup/exec.mjs';
import { backupCronJob, backupTimer, usualBackup } from '../../src/operations/maintenance/backup-documents.ts';
import type { Cluster } from './etcd-cluster.ts';

/** Runs a printed job once on the first member, and saves in `folder`. Throws with the output of the command that fails. */
export type BackupJob = (cluster: Cluster, folder: string) => Promise<void>;

interface Container {
	readonly command: readonly string[];
	readonly env?: readonly { readonly name: string; readonly value?: string }[];
}

function forCluster(text: string, cluster: Cluster): string {
	const { ca, cert, key } = cluster.tls ?? assert.fail('The members need TLS.');
	const changed = text
		.replaceAll('https://127.0.0.1:2379', cluster.member(0).clientUrl)
		.replaceAll('/etc/kubernetes/pki/etcd/ca.crt', ca)
		.replaceAll('/etc/kubernetes/pki/etcd/healthcheck-client.crt', cert)
		.replaceAll('/etc/kubernetes/pki/etcd/healthcheck-client.key', key);
	assert.doesNotMatch(changed, /:2379\b/);
	return changed;
}

/** A double of systemd, which runs the commands of the service in their order. */
export const runTimer: BackupJob = async (cluster, folder) => {
	const script = join(cluster.dir, 'prune.sh');
	const text = forCluster(backupTimer({ ...usualBackup, folder }), cluster);
	writeFileSync(script, text.split('# /etc/etcd-snapshot-prune.sh\n')[1] ?? '');
	const env: NodeJS.ProcessEnv = { PATH: `${dirname(cluster.member(0).binaries.etcdctl)}:/usr/bin:/bin` };
	for (const [, name = '', value] of text.matchAll(/^Environment=(\w+)=(.*)/gm)) {
		env[name] = value;
	}
	for (const [, line = ''] of text.matchAll(/^ExecStart\w*=(.*)/gm)) {
		const command = line.replace(/([$%])\1/g, '$1').replace('/etc/etcd-snapshot-prune.sh', script);
		await run('/bin/sh', ['-c', command], { env });
	}
};

/** A double of the kubelet, with folders for volumes. As in its image, etcdctl has no other tools beside it. */
export const runCronJob: BackupJob = async (cluster, folder) => {
	const tools = mkdtempSync(join(cluster.dir, 'tools-'));
	mkdirSync(folder, { recursive: true });
	const job = parse(forCluster(backupCronJob(usualBackup), cluster));
	const pod: Record<'initContainers' | 'containers', Container[]> = job.spec.jobTemplate.spec.template.spec;
	for (const { command, env = [] } of [...pod.initContainers, ...pod.containers]) {
		const [program = '', ...args] = command.map(word =>
			word
				.replace('$(POD_NAME)', `etcd-snapshot-${Date.now()}`)
				.replaceAll('$$', '$')
				.replace(/\/(backup|tools)\b/g, (_, volume) => (volume === 'backup' ? folder : tools)),
		);
		const PATH = ['cp', 'find'].includes(program) ? '/usr/bin:/bin' : dirname(cluster.member(0).binaries.etcdctl);
		await run(program, args, { env: { PATH, ...Object.fromEntries(env.map(({ name, value }) => [name, value])) } });
	}
};
