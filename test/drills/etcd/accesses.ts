import { join } from 'node:path';
import type { Evidence } from '../drill.ts';
import type { Cluster } from './cluster.ts';

/** Collects what each user would have. */
export async function collect(cluster: Cluster, suspects: readonly string[]): Promise<Record<string, Evidence>> {
	const { machines, hosts, shape, endpoints, tlsFlags } = cluster;
	const login = shape.hasPasswords ? `--user=root --password-file=${join(machines.dir, 'password')}` : '';
	const suspect = hosts.filter(({ name }) => suspects.includes(name))[0];
	const accesses = Object.entries({
		endpoints: () => machines.record(machines, `--endpoints=${endpoints.join()} ${tlsFlags} ${login}`),
		saved: () => saveOutput(cluster),
		node: () => machines.record(suspect, '--local'),
		ssh: () => machines.recordOverSsh(),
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
