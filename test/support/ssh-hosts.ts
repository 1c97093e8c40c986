import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { endChild, run, start } from '../../scripts/setup/exec.mjs';
import { ensureSshd } from '../../scripts/setup/sshd.mjs';
import { cgroupFor, removeCgroup } from './cgroups.ts';
import { freePort } from './ports.ts';
import { makeTempDir, removeTempDir } from './temp-dir.ts';

export interface SshHostsOptions {
	readonly names: readonly string[];
	/** Image of a static pod → program that runs for it. */
	readonly programs: Readonly<Record<string, string>>;
	/** Additional programs on the host, by name. */
	readonly commands?: Readonly<Record<string, string>>;
	/** Disk size per host in the format of `mount`; such a disk is lost when the host stops. Default: the machine's disk. */
	readonly diskSize?: string;
	/** Password of all users, in addition to the key. */
	readonly password?: string;
	/** A network namespace for each host, with an address that this machine reaches; the host can then have its own name. Default: the machine's network. */
	readonly networks?: Readonly<Record<string, { readonly namespace: string; readonly address: string }>>;
}

/**
 * A simulated host: a real sshd and systemd with separate namespaces and folders, and a test double of the kubelet. It is
 * untidy like real ones: the login is `ops`, who needs sudo, and its shell prints text and sets a proxy that refuses all
 * requests. The user `guest` has no sudo.
 */
export class TestHost {
	readonly name: string;
	readonly folder: string;
	readonly address: string;
	readonly port: number;
	readonly #boot: () => ChildProcess;
	#first: ChildProcess | undefined;
	#ended: Promise<void> = Promise.resolve();

	constructor(name: string, folder: string, address: string, port: number, boot: () => ChildProcess) {
		this.name = name;
		this.folder = folder;
		this.address = address;
		this.port = port;
		this.#boot = boot;
	}

	async boot(): Promise<void> {
		const first = this.#boot();
		this.#first = first;
		this.#ended = new Promise(resolve => first.once('close', () => resolve()));
		for (let attempt = 0; attempt < 200; attempt++) {
			if (await answers(this.address, this.port)) {
				return;
			}
			await new Promise(resolve => setTimeout(resolve, 50));
		}
		throw new Error(`The host ${this.name} did not start: ${readFileSync(join(this.folder, 'sshd.log'), 'utf8')}`);
	}

	/** Simulates a power failure by killing every process. The disk is kept unless it has its own size. */
	async kill(): Promise<void> {
		if (this.#first) {
			endChild(this.#first, 'SIGKILL');
			await this.#ended;
			await removeCgroup(cgroupOf(this.folder));
		}
	}

	/** Runs the command that follows on this host, as a child of the test. */
	launcher(): string[] {
		const namespaces = `/proc/${this.#first?.pid}/ns`;
		return ['nsenter', `--mount=${namespaces}/mnt`, `--pid=${namespaces}/pid_for_children`];
	}

	/** How often sshd has accepted this user. */
	loginsOf(user: string): number {
		const lines = readFileSync(join(this.folder, 'sshd.log'), 'utf8').split('\n');
		return lines.filter(line => line.startsWith('Accepted ') && line.includes(` for ${user} `)).length;
	}

	etcdLog(): string {
		return readFileSync(join(this.folder, 'etcd.log'), 'utf8');
	}
}

/** The hosts of one test, with their `ssh` configuration. */
export class SshHosts {
	readonly hosts: readonly TestHost[];
	readonly dir: string;
	/** For `ssh -F`. */
	readonly configFile: string;
	readonly knownHosts: string;
	readonly #proxy: Server;

	constructor(hosts: readonly TestHost[], dir: string, proxy: Server) {
		this.#proxy = proxy;
		this.hosts = hosts;
		this.dir = dir;
		this.configFile = join(dir, 'ssh_config');
		this.knownHosts = join(dir, 'known_hosts');
	}

	host(name: string): TestHost {
		const host = this.hosts.find(each => each.name === name);
		if (!host) throw new Error(`There is no host ${name}.`);
		return host;
	}

	/** Runs a command on a host as root, without the code under test, the greeting and the proxy. */
	run(name: string, script: string, stdin?: string): Promise<string> {
		const sharing = ['-oControlMaster=auto', `-oControlPath=${this.dir}/%C`, '-oControlPersist=20'];
		return run('ssh', ['-F', this.configFile, ...sharing, '-lroot', '-oSetEnv=TIDY=1', name, script], {
			...(stdin !== undefined && { input: stdin }),
		});
	}

	async close(): Promise<void> {
		await Promise.all(this.hosts.map(host => host.kill()));
		this.#proxy.close();
		removeTempDir(this.dir);
	}
}

export async function startSshHosts(options: SshHostsOptions): Promise<SshHosts> {
	const sshd = await ensureSshd();
	const dir = makeTempDir('hosts');
	await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(dir, 'key')]);
	const hash = options.password === undefined ? '*' : await run('openssl', ['passwd', '-6', options.password]);
	const hosts = await Promise.all(options.names.map(name => startHost(name, dir, sshd, hash.trim(), options)));
	const proxy = createServer((_, response) => response.writeHead(403).end()).unref();
	await once(proxy.listen(0, '127.0.0.1'), 'listening');
	writeFileSync(join(dir, 'bashrc'), bashrc((proxy.address() as AddressInfo).port));
	const all = new SshHosts(hosts, dir, proxy);
	const known = hosts.map(
		({ folder, address, port }) => `[${address}]:${port} ${readFileSync(join(folder, 'host_key.pub'), 'utf8')}`,
	);
	writeFileSync(all.knownHosts, known.join(''));
	writeFileSync(all.configFile, hosts.map(host => configOf(host, all)).join('\n'));
	try {
		await Promise.all(hosts.map(host => host.boot()));
	} catch (error) {
		await all.close();
		throw error;
	}
	return all;
}

async function startHost(
	name: string,
	dir: string,
	sshd: string,
	passwordHash: string,
	{ programs, commands = {}, diskSize = '', networks }: SshHostsOptions,
): Promise<TestHost> {
	const { namespace, address = '127.0.0.1' } = networks?.[name] ?? {};
	const folder = join(dir, name);
	mkdirSync(join(folder, 'disk'), { recursive: true });
	const port = await freePort();
	await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(folder, 'host_key')]);
	writeFileSync(join(folder, 'password-hash'), passwordHash);
	writeFileSync(join(folder, 'programs.json'), JSON.stringify(programs));
	const bin = join(folder, 'bin');
	mkdirSync(bin);
	Object.entries(commands).forEach(([command, program]) => symlinkSync(program, join(bin, command)));
	writeFileSync(join(folder, 'sshd_config'), sshdConfig(folder, address, port));
	chmodSync(join(folder, 'password-hash'), 0o600);
	const script = join(import.meta.dirname, 'host-namespace.sh');
	const kubelet = join(import.meta.dirname, 'static-pod-runner.ts');
	const own = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc', '--propagation', 'private'];
	const args = [...own, 'sh', script, folder, diskSize, sshd, process.execPath, kubelet, cgroupOf(folder)];
	const [program, ...before] = namespace
		? (['nsenter', `--net=/run/netns/${namespace}`, 'unshare', '--uts'] as const)
		: (['unshare'] as const);
	const boot = () => start(program, [...before, ...args], { stdio: ['ignore', 'ignore', 'inherit'] });
	return new TestHost(name, folder, address, port, boot);
}

function cgroupOf(folder: string): string {
	return cgroupFor(`${basename(join(folder, '..'))}-${basename(folder)}`);
}

function bashrc(proxyPort: number): string {
	return `[ -z "$TIDY" ] || return 0
printf 'Welcome\\tto this host'
echo 'Authorized use only' >&2
trap 'echo Goodbye; echo Logged out >&2' EXIT
export http_proxy=http://127.0.0.1:${proxyPort} https_proxy=http://127.0.0.1:${proxyPort}
`;
}

function sshdConfig(folder: string, address: string, port: number): string {
	return `ListenAddress ${address}
Port ${port}
HostKey ${join(folder, 'host_key')}
AuthorizedKeysFile /etc/ssh/authorized_keys
AcceptEnv TIDY
PermitRootLogin yes
StrictModes no
UsePAM no
PidFile none
SetEnv PATH=${join(folder, 'bin')}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
LogLevel INFO
# The cheapest of the default algorithms.
KexAlgorithms curve25519-sha256
Ciphers aes128-gcm@openssh.com
`;
}

function configOf({ name, address, port }: TestHost, { dir, knownHosts }: SshHosts): string {
	return `Host ${name}${address === '127.0.0.1' ? '' : ` ${address}`}
	HostName ${address}
	Port ${port}
	User ops
	IdentityFile ${join(dir, 'key')}
	IdentitiesOnly yes
	UserKnownHostsFile ${knownHosts}
	GlobalKnownHostsFile none
`;
}

function answers(address: string, port: number): Promise<boolean> {
	return new Promise(resolve => {
		const socket = connect(port, address);
		const end = (isThere: boolean) => {
			socket.destroy();
			resolve(isThere);
		};
		socket.once('data', () => end(true));
		socket.once('error', () => end(false));
		socket.once('close', () => end(false));
	});
}
