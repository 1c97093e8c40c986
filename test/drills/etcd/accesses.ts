import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Evidence, Host } from '../drill.ts';
import type { Cluster } from './cluster.ts';

/** Collects what each user would have. */
export async function collect(cluster: Cluster, suspects: readonly string[]): Promise<Record<string, Evidence>> {
	const { machines, hosts, shape, programs, endpoints, tlsFlags } = cluster;
	const login = shape.hasPasswords ? `--user=root --password-file=${join(machines.dir, 'password')}` : '';
	const record = async (at: Pick<Host, 'run'>, access: string, flags: string): Promise<Evidence> => {
		const file = join(machines.dir, `${access}.json`);
		// The exit code belongs to the report, which the score reads from the recording.
		await at.run(`${programs}/quorum diagnose ${flags} --record=${file} 2>&1 || [ -s ${file} ]`);
		return { recording: readFileSync(file, 'utf8') };
	};
	const suspect = hosts.filter(({ name }) => suspects.includes(name))[0];
	const accesses = Object.entries({
		endpoints: () => record(machines, 'endpoints', `--endpoints=${endpoints.join()} ${tlsFlags} ${login}`),
		saved: () => saveOutput(cluster),
		node: () => record(suspect, 'node', '--local'),
		ssh: () =>
			record(machines, 'ssh', `--ssh-config=${machines.sshConfig} --ssh ${hosts.map(({ name }) => name).join(' ')}`),
	});
	const collected: Promise<[string, Evidence]>[] = [];
	for (const [access, read] of accesses) {
		collected.push(read().then(evidence => [access, evidence]));
		// A diagnosis of a host has no password. One beside it would take its refused requests for those of a client.
		if (shape.hasPasswords) await collected.at(-1);
	}
	return Object.fromEntries(await Promise.all(collected));
}

/** What people attach to a ticket: the usual commands of etcdctl, and the end of each journal. */
async function saveOutput({ hosts, etcdctl }: Cluster): Promise<Evidence> {
	const commands = ['endpoint status -w table', 'endpoint health', 'member list -w table', 'alarm list'];
	const outputs = commands.map(async command => [
		`${command.split(' ').slice(0, 2).join('-')}.txt`,
		`$ etcdctl ${command}\n${await etcdctl(`${command} --dial-timeout=2s --command-timeout=5s 2>&1 || true`)}`,
	]);
	const journals = hosts.map(async host => [
		`${host.name}.log`,
		await host.run('journalctl -u etcd -n 300 --no-pager'),
	]);
	return { files: Object.fromEntries(await Promise.all([...outputs, ...journals])) };
}
