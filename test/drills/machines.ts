import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
	chmodSync,
	closeSync,
	existsSync,
	globSync,
	mkdirSync,
	openSync,
	readFileSync,
	symlinkSync,
	writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { endChild, run, start } from '../../scripts/setup/exec.mjs';
import { ensureSshd } from '../../scripts/setup/sshd.mjs';
import { makeCgroups, removeCgroup } from '../support/cgroups.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import type { Evidence, Fixed, Host } from './drill.ts';
import { findQuorum } from './quorum.ts';

const subnet = '10.78.0';
const path = '/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Five changes, each with its way back. */
const fixSeconds = '1500';

/** How the administrator becomes root. */
export const logins = ['root', 'sudo', 'sudo with a password'] as const;
export type Login = (typeof logins)[number];

export const sudoPassword = 'lab sesame';

function addUser(login: Login): string {
	const rule = login === 'sudo' ? 'NOPASSWD: ALL' : 'ALL';
	return `echo ops:x:61001:61001::/var/lib/ops:/bin/bash >>/etc/passwd
		echo ops:x:61001: >>/etc/group
		echo "ops:$(openssl passwd -6 -stdin):20000::::::" >>/etc/shadow
		install -d -o ops /var/lib/ops
		printf '%s\\n' 'Defaults !fqdn, secure_path="${path}"' 'ops ALL=(ALL) ${rule}' >/etc/sudoers
		chmod 440 /etc/sudoers`;
}

export const unusedAddress = `${subnet}.99`;
export const workstationAddress = `${subnet}.1`;

interface Plan {
	readonly names: readonly string[];
	/** The first process of each host. It gets the folder of the host, its name and `args`, and ends as systemd. */
	readonly script: string;
	readonly args?: readonly string[];
	/** Linked into /usr/local/bin of each host. */
	readonly programs: Readonly<Record<string, string>>;
	/** Whether a host knows the others by name. */
	readonly hasNames: boolean;
}

/**
 * Hosts with systemd, a journal and sshd, and the workstation of their administrator. Their bridge is in the network namespace of
 * the workstation, which has no way out. So all labs have the same addresses, and everything ends with its processes.
 */
export class Machines {
	readonly dir = makeTempDir('drill');
	readonly sshConfig = join(this.dir, 'ssh_config');
	readonly hosts: Host[] = [];
	readonly #children: ChildProcess[] = [];
	readonly #cgroups: string[] = [];
	readonly #deadlineSeconds: string;
	readonly #usesCgroupV1: boolean;
	readonly #login: Login;
	#workstation = 0;
	#recordings = 0;
	#backups = 0;

	/** The deadline is that of each script. */
	constructor({ deadlineSeconds = 90, usesCgroupV1 = false, login = 'sudo' as Login } = {}) {
		this.#deadlineSeconds = String(deadlineSeconds);
		this.#usesCgroupV1 = usesCgroupV1;
		this.#login = login;
	}

	async start({ names, script, programs, hasNames, args = [] }: Plan): Promise<void> {
		await ensureSshd();
		chmodSync(this.dir, 0o755);
		const planned = names.map((name, index) => ({ name, address: `${subnet}.1${index + 1}` }));
		const namesOf = (some: typeof planned) =>
			`127.0.0.1 localhost\n${some.map(({ name, address }) => `${address} ${name}.lab.test ${name}\n`).join('')}`;
		await this.#startWorkstation(namesOf(planned));
		await this.#prepareSsh();
		const boot = async (each: (typeof planned)[number]) => {
			const host = await this.#boot(each, programs, [script, ...args]);
			await host.run('cat >/etc/hosts', namesOf(hasNames ? planned : [each]));
			return host;
		};
		this.hosts.push(...(await Promise.all(planned.map(boot))));
	}

	/** Runs a shell script on the workstation. */
	run(script: string, input?: string): Promise<string> {
		return this.#enter(this.#workstation, ['--mount', '--net'], script, input);
	}

	/** Starts a program on the workstation that ends with the lab. */
	launch(...command: readonly string[]): void {
		this.#spawn('nsenter', [...this.workstationFlags, ...command]);
	}

	/** With these, nsenter runs a program on the workstation. */
	get workstationFlags(): string[] {
		return [`--target=${this.#workstation}`, '--mount', '--net'];
	}

	/** Runs `quorum diagnose` on the workstation or a host. */
	async record(at: Pick<Host, 'run'>, flags: string): Promise<Evidence> {
		const file = join(this.dir, `recording-${this.#recordings++}.json`);
		// The exit code belongs to the report, which the score reads from the recording.
		const output = await at.run(
			`${findQuorum()} diagnose ${flags} --record=${file} 2>&1 || [ $? = 2 ] || [ -s ${file} ]`,
		);
		return existsSync(file) ? { recording: readFileSync(file, 'utf8') } : { refusal: output };
	}

	recordOverSsh(flags = ''): Promise<Evidence> {
		return this.record(this, `${flags} ${this.#sshFlags}`);
	}

	async recordHealthy(flags = ''): Promise<string> {
		const withState = { run: (script: string) => this.run(`export XDG_STATE_HOME=${this.#stateOfFix}; ${script}`) };
		const { recording, refusal } = await this.record(withState, `${flags} ${this.#sshFlags}`);
		if (recording === undefined) throw new Error(`The healthy lab was not recorded: ${refusal}`);
		return recording;
	}

	/** Runs a shell command on a terminal of the workstation, where a user answers yes once. */
	answerOnce(command: string): Promise<string> {
		const script = `exec ${process.execPath} ${join(import.meta.dirname, 'answer-once.ts')} "$(cat)"`;
		return this.#enter(this.#workstation, ['--mount', '--net'], script, command, fixSeconds);
	}

	/** Takes the name of the cluster from a dry run, and confirms it. Only a guess then asks. */
	async fixOverSsh(flags = ''): Promise<Fixed> {
		const state = this.#stateOfFix;
		const fix = (more: string) =>
			this.answerOnce(`XDG_STATE_HOME=${state} ${findQuorum()} fix ${more} ${flags} ${this.#sshFlags}`);
		const dryRun = await fix('--dry-run');
		const cluster = /^Cluster: (\S+)$/m.exec(dryRun)?.[1];
		const startedAt = Date.now();
		const output = cluster === undefined ? dryRun : await fix(`--unlock --yes --cluster=${cluster}`);
		return { output, startedAt, hasChanged: globSync(join(state, 'quorum', 'plans', '*.jsonl')).length > 0 };
	}

	get #stateOfFix(): string {
		return join(this.dir, 'state-of-fix');
	}

	get #sshFlags(): string {
		const sudo = this.#login === 'sudo with a password' ? `--sudo-password-file=${this.dir}/sudo-password ` : '';
		return `${sudo}--ssh-config=${this.sshConfig} --ssh ${this.hosts.map(({ name }) => name).join(' ')}`;
	}

	slowLogins(): Promise<unknown> {
		return Promise.all(this.hosts.map((host, index) => host.run(`echo 'sleep ${2 * index + 1}' >/etc/ssh/sshrc`)));
	}

	/** Outside the hosts, so that no diagnosis finds what an undo needs. */
	makeBackupPath(): string {
		return join(this.dir, `backup-${this.#backups++}`);
	}

	/** Makes all that is in /etc now 40 days old, so that a later change stands out. No system call sets the time of a change. */
	async ageFiles({ name, run: runOnHost }: Host): Promise<void> {
		const aged = join(this.dir, name, 'aged');
		await runOnHost(`find /etc -mtime -40 -exec touch -h -d '40 days ago' {} +
			mkdir ${aged} ${aged}.upper ${aged}.work
			bindfs --ctime-from-mtime -r -o attr_timeout=3600,entry_timeout=3600,kernel_cache /etc ${aged}
			mount -t overlay overlay -o lowerdir=${aged},upperdir=${aged}.upper,workdir=${aged}.work /etc`);
	}

	async close(): Promise<void> {
		const running = this.#children.filter(child => child.exitCode === null && child.signalCode === null);
		const ended = running.map(child => once(child, 'close'));
		running.forEach(child => endChild(child, 'SIGKILL'));
		await Promise.all(ended);
		await Promise.all(this.#cgroups.map(removeCgroup));
		removeTempDir(this.dir);
	}

	#spawn(program: string, args: readonly string[]): number {
		const log = openSync(join(this.dir, 'console.log'), 'a');
		const child = start('setpriv', ['--pdeathsig', 'KILL', program, ...args], { stdio: ['ignore', log, log] });
		closeSync(log);
		this.#children.push(child);
		return child.pid ?? 0;
	}

	#enter(
		pid: number,
		namespaces: readonly string[],
		script: string,
		input?: string,
		seconds = this.#deadlineSeconds,
	): Promise<string> {
		const shell = ['env', '-i', `PATH=${path}`, `HOME=${this.dir}`, 'timeout', seconds, 'sh', '-ec', script];
		return run('nsenter', [`--target=${pid}`, ...namespaces, ...shell], input === undefined ? {} : { input });
	}

	/** Until then, a script would run in the namespaces of this machine. */
	async #awaitProgram(findPid: () => string, name: string): Promise<number> {
		for (const deadline = Date.now() + 30_000; Date.now() < deadline; await setTimeout(30)) {
			const pid = findPid().trim();
			if (pid !== '' && readFileSync(`/proc/${pid}/comm`, 'utf8').trim() === name) return Number(pid);
		}
		throw new Error(`${name} did not start: ${readFileSync(join(this.dir, 'console.log'), 'utf8')}`);
	}

	async #startWorkstation(names: string): Promise<void> {
		writeFileSync(join(this.dir, 'hosts'), names);
		writeFileSync(join(this.dir, 'resolv.conf'), 'nameserver 127.0.0.1\n');
		const script = `for file in hosts resolv.conf; do mount --bind ${this.dir}/$file /etc/$file; done
			ip link set lo up; ip link add br0 up type bridge; ip addr add ${workstationAddress}/24 dev br0; exec sleep infinity`;
		const pid = this.#spawn('unshare', ['--mount', '--net', 'sh', '-ec', script]);
		this.#workstation = await this.#awaitProgram(() => String(pid), 'sleep');
	}

	async #prepareSsh(): Promise<void> {
		const { dir } = this;
		for (const key of ['key', 'host_key'])
			await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(dir, key)]);
		writeFileSync(join(dir, 'known_hosts'), `* ${readFileSync(join(dir, 'host_key.pub'), 'utf8')}`);
		writeFileSync(join(dir, 'sudo-password'), `${sudoPassword}\n`);
		const options = [
			`User ${this.#login === 'root' ? 'root' : 'ops'}`,
			`IdentityFile ${dir}/key`,
			'IdentitiesOnly yes',
			`UserKnownHostsFile ${dir}/known_hosts`,
		];
		writeFileSync(this.sshConfig, `${options.join('\n')}\n`);
	}

	async #boot(
		{ name, address }: Omit<Host, 'run'>,
		programs: Plan['programs'],
		[script, ...args]: string[],
	): Promise<Host> {
		const folder = join(this.dir, name);
		mkdirSync(join(folder, 'bin'), { recursive: true });
		Object.entries(programs).forEach(([command, file]) => symlinkSync(file, join(folder, 'bin', command)));
		const keys = [`HostKey ${this.dir}/host_key`, `AuthorizedKeysFile ${this.dir}/key.pub`];
		const options = [
			...keys,
			`PermitRootLogin ${this.#login === 'root' ? 'yes' : 'no'}`,
			'StrictModes no',
			'UsePAM no',
			`SetEnv PATH=${path}`,
		];
		writeFileSync(join(folder, 'sshd_config'), `${options.join('\n')}\n`);
		const cgroups = makeCgroups(`${basename(this.dir)}-${name}`, this.#usesCgroupV1);
		this.#cgroups.push(...cgroups);
		const namespaces = ['--mount', '--net', '--pid', '--uts', '--ipc', '--cgroup'];
		const first = ['--fork', '--kill-child', '--mount-proc', 'sh', script, folder, name, ...args];
		const inCgroup = 'for each in $0; do echo $$ >$each/cgroup.procs; done; exec "$@"';
		const parent = this.#spawn('sh', ['-ec', inCgroup, cgroups.join(' '), 'unshare', ...namespaces, ...first]);
		const pid = await this.#awaitProgram(
			() => readFileSync(`/proc/${parent}/task/${parent}/children`, 'utf8'),
			'systemd',
		);
		const host: Host = {
			name,
			address,
			run: (script, input) => this.#enter(pid, [...namespaces, '--root', '--wd'], script, input),
		};
		await this.run(`ip link add ${name} type veth peer name eth0 netns ${pid}; ip link set ${name} master br0 up`);
		await host.run(addUser(this.#login), sudoPassword);
		await host.run(`ip addr add ${address}/24 dev eth0; ip link set eth0 up; ip link set lo up
			until systemctl is-active --quiet ssh systemd-journald 2>/dev/null; do sleep 0.1; done`);
		return host;
	}
}
