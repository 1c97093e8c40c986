import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { Network } from '../servers/fault-matrix/namespaces.ts';
import { etcdBinaries } from './etcd-binaries.ts';
import { makePki, type CertificateOptions, type Pki } from './pki.ts';
import { reserveBlock } from './ports.ts';
import { startSshHosts, type SshHosts } from './ssh-hosts.ts';

export const hostNames = ['cp-1', 'cp-2', 'cp-3'];

/** Three hosts with a network each. A unit runs etcd, whose peers use TLS and names from /etc/hosts. */
export interface NetworkedHosts {
	readonly hosts: SshHosts;
	readonly network: Network;
	readonly endpoints: readonly string[];
	/** Gives a host a new peer certificate: a sound one, unless the options or the CA say otherwise. */
	issue(index: number, options?: CertificateOptions, pki?: Pki): Promise<void>;
	untilHealthy(): Promise<void>;
	close(): Promise<void>;
}

export async function startNetworkedHosts(): Promise<NetworkedHosts> {
	const { etcd, etcdctl } = await etcdBinaries('3.6');
	const network = new Network(`h${process.pid.toString(36)}`, `10.${100 + (await reserveBlock())}.200`, 3);
	const networks = hostNames.map((name, index) => [
		name,
		{ namespace: network.namespace(index), address: network.address(index) },
	]);
	let started: SshHosts | undefined;
	const close = () => Promise.resolve(started?.close()).finally(() => network.remove());
	try {
		await network.create();
		await network.useSmallPacketsFromHere();
		const hosts = await startSshHosts({ names: hostNames, programs: {}, networks: Object.fromEntries(networks) });
		started = hosts;
		const own = await makePki(join(hosts.dir, 'pki'));
		const endpoints = hostNames.map((_, index) => `http://${network.address(index)}:2379`);
		const issue: NetworkedHosts['issue'] = async (index, options, pki = own) => {
			const name = hostNames[index] ?? '';
			const names = { dnsNames: [`${name}.test`], ipAddresses: [network.address(index)] };
			const { cert, key } = await pki.issue(name, { ...names, ...options });
			await hosts.run(name, `install -D -m 644 ${cert} /etc/etcd/peer.crt; install -m 600 ${key} /etc/etcd/peer.key`);
		};
		await Promise.all(
			hostNames.map(async (name, index) => {
				await issue(index);
				await hosts.run(name, 'cat >/etc/etcd/ca.crt', readFileSync(own.ca.cert, 'utf8'));
				await hosts.run(name, 'sh -e', writeSetup(index, etcd, network));
			}),
		);
		const untilHealthy = async (): Promise<void> => {
			const args = [`--endpoints=${endpoints.join()}`, '--command-timeout=2s', 'endpoint', 'health'];
			for (let attempt = 1; ; attempt++) {
				try {
					await run(etcdctl, args);
					return;
				} catch (error) {
					if (attempt === 20) throw error;
				}
			}
		};
		await untilHealthy();
		return { hosts, network, endpoints, issue, untilHealthy, close };
	} catch (error) {
		await close();
		throw error;
	}
}

/** Also removes the double of the kubelet, and starts a journal. */
function writeSetup(index: number, program: string, network: Network): string {
	const [name, address] = [hostNames[index], network.address(index)];
	return `hostname ${name}
systemctl stop kubelet
rm -r /etc/systemd/system/kubelet.service /var/lib/kubelet /etc/kubernetes
echo 'hosts: files' >/etc/nsswitch.conf
printf '127.0.0.1 localhost\\n${hostNames.map((each, at) => `${network.address(at)} ${each}.test\\n`).join('')}' >/etc/hosts
echo 0123456789abcdef0123456789abcde${index} >/etc/machine-id
printf '[Journal]\\nStorage=volatile\\nReadKMsg=no\\nAudit=\\n' >/etc/systemd/journald.conf
printf '[Service]\\nType=notify\\nExecStart=/lib/systemd/systemd-journald\\n' >/etc/systemd/system/journal.service
printf '[Service]\\nEnvironmentFile=/etc/default/etcd\\nExecStart=${program}\\nStandardOutput=journal\\nTimeoutStopSec=1\\n[Unit]\\nStartLimitIntervalSec=0\\n' >/etc/systemd/system/etcd.service
cat >/etc/default/etcd <<END
ETCD_NAME=${name}
ETCD_DATA_DIR=/var/lib/etcd
ETCD_LISTEN_CLIENT_URLS=http://${address}:2379
ETCD_ADVERTISE_CLIENT_URLS=http://${address}:2379
ETCD_LISTEN_PEER_URLS=https://${address}:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=https://${name}.test:2380
ETCD_INITIAL_CLUSTER=${hostNames.map(each => `${each}=https://${each}.test:2380`).join()}
ETCD_PEER_CLIENT_CERT_AUTH=true
ETCD_PEER_TRUSTED_CA_FILE=/etc/etcd/ca.crt
ETCD_PEER_CERT_FILE=/etc/etcd/peer.crt
ETCD_PEER_KEY_FILE=/etc/etcd/peer.key
END
systemctl daemon-reload
systemctl start journal
systemctl start etcd`;
}
