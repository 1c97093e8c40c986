import { listHostChores, type Chore } from '../chores.ts';
import type { Host } from '../drill.ts';
import type { Random } from '../random.ts';
import { writeScript } from '../targets/service.ts';
import { issueCertificate, type Cluster } from './cluster.ts';
import { addSetting, unitPath } from './shape.ts';

const tunings = { 'backend-batch-limit': '5000', metrics: 'extensive' };

export function listChores(cluster: Cluster, random: Random): Chore[] {
	const { hosts, shape, etcdctl } = cluster;
	const restart = 'systemctl daemon-reload; systemctl restart etcd';
	const tune = ([flag, value]: string[], host: Host): Chore => ({
		name: `${flag} on ${host.name}`,
		async run() {
			const { path, text } = await addSetting(shape, host, flag, value);
			await host.run(`${writeScript(path, text)}; ${restart}`);
		},
	});
	const renew = (host: Host, name: string): Chore => ({
		name: `a renewed ${name} certificate on ${host.name}`,
		run: () => issueCertificate(cluster, host, name),
	});
	const comment = (host: Host): Chore => ({
		name: `a comment on ${host.name}`,
		run: () => host.run(`echo '# Reviewed.' >>${unitPath}; systemctl daemon-reload`),
	});
	const write = (name: string): Chore => ({
		name: `the key ${name}`,
		mayFollowFault: true,
		run: () => etcdctl(`put /reports/${name} done --command-timeout=2s`),
	});
	return [
		...Object.entries(tunings).map(tuning => tune(tuning, random.pick(hosts))),
		...hosts.map(comment),
		...(shape.hasTls ? hosts.flatMap(host => [renew(host, 'server'), renew(host, 'peer')]) : []),
		...['daily', 'weekly', 'monthly'].map(write),
		...listHostChores(hosts, random),
	];
}
