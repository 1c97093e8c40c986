import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Network } from '../servers/fault-matrix/namespaces.ts';
import { etcdBinaries } from './etcd-binaries.ts';
import { makePki, type PemPair } from './pki.ts';
import { reserveBlock } from './ports.ts';
import { startSshHosts, type SshHosts } from './ssh-hosts.ts';

export const k3sDataDir = '/var/lib/rancher/k3s';
export const k3sToken = 'planted-server-token';

/**
 * Servers of K3s with a network each. sshd, systemd, the journal and etcd are real, and `k3s` is the double in `k3s-double.ts`.
 * s1 has `--cluster-init` in its unit. s2 has the server in `K3S_URL`, and s3 in a JSON drop-in, as Rancher writes it. Each host also has
 * the commands `quorum` and `etcdctl`, the latter for its own member.
 */
export interface K3sServers {
	readonly hosts: SshHosts;
	readonly network: Network;
	readonly names: readonly string[];
	/** A second address, which the host does not have, but for which its certificates are valid. */
	spareAddress(index: number): string;
	/** Removes all data, and starts the servers again with the settings that they have now. */
	reinstall(): Promise<void>;
	close(): Promise<void>;
}

export interface K3sOptions {
	readonly size?: 1 | 2 | 3;
	/** Further lines of each `config.yaml`. */
	readonly config?: string;
}

export async function startK3sServers({ size = 3, config = '' }: K3sOptions = {}): Promise<K3sServers> {
	const names = ['s1', 's2', 's3'].slice(0, size);
	const block = await reserveBlock();
	const network = new Network(`k${process.pid.toString(36)}${block}`, `10.${100 + block}.201`, size);
	const networks = names.map((name, at) => [name, { namespace: network.namespace(at), address: network.address(at) }]);
	const spareAddress = (index: number): string => network.address(index + 100);
	let started: SshHosts | undefined;
	const close = () => Promise.resolve(started?.close()).finally(() => network.remove());
	try {
		await network.create();
		const hosts = await startSshHosts({ names, programs: {}, networks: Object.fromEntries(networks) });
		started = hosts;
		await installPrograms(hosts);
		// A metrics port with TLS compares the names in a client certificate with the address of the client.
		const client = { dnsNames: [], ipAddresses: [] };
		const server = await makePki(join(hosts.dir, 'server'), { ca: { commonName: 'etcd-server-ca' }, client });
		const peer = await makePki(join(hosts.dir, 'peer'), { ca: { commonName: 'etcd-peer-ca' } });
		const setUp = async (name: string, index: number): Promise<void> => {
			const own = {
				dnsNames: ['localhost', name],
				ipAddresses: ['127.0.0.1', network.address(index), spareAddress(index)],
			};
			const pairs = {
				'server-ca': server.ca,
				'peer-ca': peer.ca,
				client: server.client,
				'server-client': await server.issue(name, own),
				'peer-server-client': await peer.issue(name, own),
			};
			await hosts.run(name, 'sh -e', writeSetup(hosts, index, network, pairs, config));
		};
		await Promise.all(names.map(setUp));
		// etcd accepts one learner at a time.
		const startAll = async (): Promise<void> => {
			for (const name of names) {
				await hosts.run(name, 'timeout 90 systemctl start k3s || { journalctl -u k3s -n 20; exit 1; }');
			}
		};
		const reinstall = async (): Promise<void> => {
			const wipe = `systemctl kill -s KILL k3s; systemctl stop k3s; rm -rf ${k3sDataDir}/server/db*`;
			await Promise.all(names.map(name => hosts.run(name, wipe)));
			await startAll();
		};
		await startAll();
		return { hosts, network, names, spareAddress, reinstall, close };
	} catch (error) {
		await close();
		throw error;
	}
}

async function installPrograms({ dir, hosts }: SshHosts): Promise<void> {
	const { etcd, etcdctl, etcdutl } = await etcdBinaries('3.6');
	const programs = join(dir, 'programs');
	mkdirSync(programs);
	Object.entries({ 'k3s-server': etcd, etcdctl, etcdutl }).forEach(([name, file = '']) =>
		symlinkSync(file, join(programs, name)),
	);
	const tls = `${k3sDataDir}/server/tls/etcd`;
	const commands = {
		k3s: `${process.execPath} ${join(import.meta.dirname, 'k3s-double.ts')} ${programs}`,
		quorum: `${process.execPath} ${join(import.meta.dirname, '../../src/cli.ts')}`,
		etcdctl: `${etcdctl} --endpoints=https://127.0.0.1:2379 --cacert=${tls}/server-ca.crt --cert=${tls}/client.crt --key=${tls}/client.key`,
	};
	for (const { folder } of hosts) {
		for (const [name, command] of Object.entries(commands)) {
			writeFileSync(join(folder, 'bin', name), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
		}
	}
}

/** The unit is like that of the install script. Also removes the double of the kubelet, and starts a journal. */
function writeSetup(
	{ hosts }: SshHosts,
	index: number,
	network: Network,
	pairs: Readonly<Record<string, PemPair>>,
	config: string,
): string {
	const { name, folder } = hosts[index] ?? { name: '', folder: '' };
	const tls = `${k3sDataDir}/server/tls/etcd`;
	const url = `https://${network.address(0)}:6443`;
	const copies = Object.entries(pairs).map(
		([file, { cert, key }]) => `cp ${cert} ${tls}/${file}.crt; cp ${key} ${tls}/${file}.key`,
	);
	return `hostname ${name}
systemctl stop kubelet
rm -r /etc/systemd/system/kubelet.service /var/lib/kubelet /var/lib/etcd /etc/kubernetes
echo 'hosts: files' >/etc/nsswitch.conf
echo '127.0.0.1 localhost ${name}' >/etc/hosts
echo 0123456789abcdef0123456789abcde${index} >/etc/machine-id
printf '[Journal]\\nStorage=volatile\\nReadKMsg=no\\nAudit=\\n' >/etc/systemd/journald.conf
mkdir -p ${tls} ${k3sDataDir}/agent /etc/rancher/k3s/config.yaml.d /etc/systemd/system/multi-user.target.wants
chmod 700 ${k3sDataDir}/server
${copies.join('\n')}
cat >/etc/rancher/k3s/config.yaml <<'END'
disable-agent: true
${config}
END
${index === 2 ? `echo '{"server": "${url}"}' >/etc/rancher/k3s/config.yaml.d/50-rancher.yaml` : ''}
cd /etc/systemd/system
printf '[Service]\\nType=notify\\nExecStart=/lib/systemd/systemd-journald\\n' >journal.service
cat >k3s.service.env <<'END'
K3S_TOKEN='${k3sToken}'
${index === 1 ? `K3S_URL='${url}'` : ''}
END
cat >k3s.service <<'END'
[Unit]
Description=Test double of K3s
StartLimitIntervalSec=0

[Install]
WantedBy=multi-user.target

[Service]
Type=notify
NotifyAccess=all
EnvironmentFile=-/etc/systemd/system/k3s.service.env
StandardOutput=journal
SyslogIdentifier=k3s
TimeoutStartSec=0
TimeoutStopSec=2
SuccessExitStatus=SIGKILL
Restart=always
RestartSec=5s
ExecStart=${folder}/bin/k3s \\
    server \\
	${index === 0 ? "'--cluster-init' " : ''}'--node-name' '${name}'
END
ln -s ../k3s.service multi-user.target.wants/
systemctl daemon-reload
systemctl start journal`;
}
