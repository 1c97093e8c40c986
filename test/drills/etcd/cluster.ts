import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makePki } from '../../support/pki.ts';
import type { Host } from '../drill.ts';
import { unusedAddress, type Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import type { Authorities } from '../targets/files.ts';
import { controlUnit, writeScript, type Service } from '../targets/service.ts';
import { findPrograms } from './programs.ts';
import { clientUrlOf, pkiDir, writeConfiguration, type Shape } from './shape.ts';

export const passwords = { root: 'root-of-the-lab', shop: 'shop-of-the-lab' };

/** etcd on the hosts of a lab, and how its clients reach it. */
export interface Cluster extends Service {
	readonly shape: Shape;
	readonly machines: Machines;
	readonly programs: string;
	readonly authorities: Authorities;
	readonly endpoints: readonly string[];
	/** The flags for certificates, which etcdctl and Quorum share. */
	readonly tlsFlags: string;
	/** Runs on the workstation. Default: with all endpoints, as root. */
	etcdctl(
		args: string,
		options?: { endpoint?: string; user?: keyof typeof passwords; input?: string },
	): Promise<string>;
}

/** Boots the hosts and writes their files, but does not start etcd. */
export async function installCluster(machines: Machines, shape: Shape): Promise<Cluster> {
	const { dir, hosts } = machines;
	const programs = await findPrograms();
	const [etcd, etcdctl] = ['etcd', 'etcdctl'].map(name => join(programs, shape.version, name));
	await machines.start({
		names: Array.from({ length: shape.size }, (_, index) => `etcd-${index + 1}`),
		script: join(import.meta.dirname, 'host.sh'),
		programs: { etcd, etcdctl, quorum: findQuorum() },
		hasNames: shape.hasNames,
	});
	const own = await makePki(join(dir, 'pki'));
	const namesOf = ({ name, address }: Host) => ({
		commonName: name,
		dnsNames: [`${name}.lab.test`, name, 'localhost'],
		ipAddresses: [address, '127.0.0.1'],
		notBefore: new Date(Date.now() - 40 * 86_400_000),
	});
	const tlsFlags = shape.hasTls ? `--cacert=${own.ca.cert} --cert=${own.client.cert} --key=${own.client.key}` : '';
	const endpoints = hosts.map(({ address }) => clientUrlOf(shape, address));
	const cluster: Cluster = {
		...{ shape, machines, programs, endpoints, tlsFlags, hosts },
		...controlUnit('etcd'),
		stale: { address: unusedAddress, name: 'etcd-old.lab.test' },
		authorities: { own, other: await makePki(join(dir, 'other-pki'), { ca: { commonName: 'old-ca' } }), namesOf },
		makeBackupPath: () => machines.makeBackupPath(),
		etcdctl(args, { endpoint = endpoints.join(), user = 'root', input } = {}) {
			const login = shape.hasPasswords ? `--user=${user}:${passwords[user]}` : '';
			const flags = `--endpoints=${endpoint} --dial-timeout=1500ms --command-timeout=2s ${tlsFlags} ${login}`;
			return machines.run(`${etcdctl} ${flags} ${args}`, input);
		},
	};
	writeFileSync(join(dir, 'password'), passwords.root);
	await Promise.all(hosts.map(host => installMember(cluster, host)));
	return cluster;
}

/** Gives a host a certificate of this name, with its key. */
export async function issueCertificate({ authorities }: Cluster, host: Host, name: string): Promise<void> {
	const { own, namesOf } = authorities;
	const { cert, key } = await own.issue(`${host.name}-${name}`, namesOf(host));
	const install = (from: string, to: string) => `install -D -o etcd -m 600 ${from} ${pkiDir}/${to}`;
	await host.run(`${install(cert, `${name}.crt`)}; ${install(key, `${name}.key`)}`);
}

export async function enablePasswords({ etcdctl }: Cluster): Promise<void> {
	for (const [user, password] of Object.entries(passwords)) {
		for (const args of [`user add ${user}:${password}`, `role add ${user}`, `user grant-role ${user} ${user}`]) {
			await etcdctl(args);
		}
	}
	await etcdctl('role grant-permission shop readwrite /shop/ --prefix');
	await etcdctl('auth enable');
}

/** Starts a script on the workstation. Its argument is JSON: how the shop reaches etcd, and `more`. */
export function launchClient({ machines, endpoints, shape, authorities }: Cluster, script: string, more: object): void {
	const { ca, client } = authorities.own;
	const options = {
		hosts: endpoints,
		...(shape.hasTls && { tls: [ca.cert, client.cert, client.key] }),
		...(shape.hasPasswords && { auth: { username: 'shop', password: passwords.shop } }),
		...more,
	};
	machines.launch(process.execPath, script, JSON.stringify(options));
}

async function installMember(cluster: Cluster, host: Host): Promise<void> {
	const { shape, hosts, authorities } = cluster;
	const files = writeConfiguration(shape, host, hosts);
	if (shape.hasTls) {
		files[`${pkiDir}/ca.crt`] = readFileSync(authorities.own.ca.cert, 'utf8');
		await Promise.all(['server', 'peer'].map(name => issueCertificate(cluster, host, name)));
	}
	for (const [path, text] of Object.entries(files)) await host.run(writeScript(path, text));
	await host.run('systemctl enable --quiet etcd');
	await cluster.machines.ageFiles(host);
}
