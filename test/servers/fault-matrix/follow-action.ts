import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { endChild, start } from '../../../scripts/setup/exec.mjs';
import { shellCommand } from '../../../src/base/shell/shell-command.ts';
import type { ActionStep, StepMember } from '../../../src/model/action.ts';
import { etcdBinaries } from '../../support/etcd-binaries.ts';
import type { Cluster, EtcdVersion, Member } from '../../support/etcd-cluster.ts';
import { cleanEnv } from '../../support/etcd-member.ts';
import { rootPassword, until, untilJoined, type Happened } from './scene.ts';

const cli = join(import.meta.dirname, '..', '..', '..', 'dist', 'cli.js');

/** Does what a report says: commands as printed, in a shell with a terminal, and other steps by their values. */
export class Operator {
	readonly #cluster: Cluster;
	readonly #happened: Happened;
	readonly #usesPlans: boolean;
	#lastOutput = '';
	#isDoneByHand = false;

	constructor(cluster: Cluster, happened: Happened, usesPlans: boolean) {
		this.#cluster = cluster;
		this.#happened = happened;
		this.#usesPlans = usesPlans;
	}

	async follow(steps: readonly ActionStep[]): Promise<void> {
		for (const step of steps) {
			await this.#do(step);
		}
	}

	async #do(step: ActionStep): Promise<void> {
		const members = (step.members ?? []).map(member => this.#find(member));
		switch (step.kind) {
			case 'plan':
				return this.#usesPlans ? this.#run(step) : this.follow(step.byHand ?? assert.fail('The plan has no steps.'));
			case 'run':
				return this.#run(step);
			case 'stop':
				return void (await Promise.all(members.map(member => member.stop())));
			case 'start':
				for (const member of members) await this.#launch(member, step);
				return void (await Promise.all(members.map(untilJoined)));
			case 'restart':
				for (const member of members) await this.#restart(member, step);
				return;
			case 'wait':
				return void (await Promise.all(members.map(untilJoined)));
			case 'manual':
				return this.#doByHand(step, members);
		}
	}

	#find({ endpoint }: StepMember): Member {
		const found = this.#cluster.members.find(({ clientUrl, peerUrl }) => [clientUrl, peerUrl].includes(endpoint));
		return found ?? assert.fail(`No member has the URL ${endpoint}.`);
	}

	/** Unless the step warns, a cluster that had quorum keeps it. */
	async #restart(member: Member, step: ActionStep): Promise<void> {
		const others = this.#cluster.members.filter(each => each !== member && each.running);
		const isPromised = !step.warning?.includes('Reads and writes fail');
		assert.ok(!isPromised || 2 * others.length > this.#cluster.members.length, `${step.text} loses quorum.`);
		// As systemd does.
		member.resume();
		await member.stop();
		await this.#launch(member, step);
		await untilJoined(member);
	}

	async #launch(member: Member, step: Pick<ActionStep, 'setFlags' | 'removeFlags' | 'version'>): Promise<void> {
		assert.equal(member.running, false, `${member.name} is started while it runs.`);
		const flags = (step.setFlags ?? []).map(flag => flag.replace(/\bNAME=/, `${member.name}=`));
		const printed = /^ETCD_INITIAL_CLUSTER="(.*)"/m.exec(this.#lastOutput)?.[1];
		if (printed && 'text' in step && String(step.text).includes('the last command printed')) {
			flags.push(`--initial-cluster=${printed}`);
		}
		if (step.version) member.binaries = await etcdBinaries(step.version as EtcdVersion);
		member.removeFlags(step.removeFlags ?? []);
		member.launch([...member.extraFlags, ...flags]);
	}

	/** Replaces only the files that the step names. Of its commands, it runs those that only read and need no systemd. */
	async #doByHand(step: ActionStep, members: readonly Member[]): Promise<void> {
		for (const member of members) {
			member.removeFlags(step.removeFlags ?? []);
			for (const flag of step.replaceFiles ?? []) {
				const [good, used] = [member.firstValueOf(flag), member.lastValueOf(flag)];
				if (good !== used) copyFileSync(good, used);
			}
		}
		for (const command of (step.commands ?? []).filter(each => each.startsWith('quorum inspect'))) {
			// 1 means that it has findings.
			await this.#shell(command, step, [0, 1]);
		}
		for (const command of (step.commands ?? []).filter(each => /^(vmstat|ss|dmesg) /.test(each))) {
			await this.#shell(command, step, [0]);
		}
		if (!this.#isDoneByHand) {
			this.#isDoneByHand = true;
			await this.#happened.byHand?.();
		}
	}

	async #run(step: ActionStep): Promise<void> {
		assert.ok(step.commands?.length, `${step.text} has no command.`);
		for (const command of step.commands) {
			const isRefused = (error: unknown) => step.text.includes('try again') && /unhealthy cluster/.test(String(error));
			await until(`etcd accepts ${command}`, async () => {
				try {
					this.#lastOutput = await this.#shell(command, step, [0]);
					return true;
				} catch (error) {
					if (!isRefused(error)) throw error;
					return false;
				}
			});
		}
	}

	/** A plan asks the user to stop the old member and move its data, and later to start the new one. */
	async #doForPlan({ members = [], byHand = [] }: ActionStep, asked: string): Promise<void> {
		const member = this.#find(members[0] ?? assert.fail(`The plan has a manual step for no member: ${asked}`));
		const setFlags = asked.match(/--initial-cluster(-state)?=[^\s']*\w/g);
		if (setFlags) {
			return this.#launch(member, { setFlags });
		}
		await member.stop();
		await this.follow(byHand.filter(({ commands }) => commands?.[0]?.startsWith('mv ')));
	}

	#environment({ members: [first] = [] }: ActionStep): NodeJS.ProcessEnv {
		const { dir } = this.#cluster;
		const bin = join(dir, 'bin');
		mkdirSync(bin, { recursive: true });
		const { etcdctl, etcdutl = 'false' } = this.#cluster.member(0).binaries;
		const programs = { quorum: [process.execPath, cli], etcdctl: [etcdctl], etcdutl: [etcdutl] };
		for (const [name, argv] of Object.entries(programs)) {
			writeFileSync(join(bin, name), `#!/bin/sh\nexec ${shellCommand(argv)} "$@"\n`, { mode: 0o755 });
		}
		const member = first && this.#find(first);
		return {
			...cleanEnv(),
			PATH: bin + delimiter + process.env['PATH'],
			SHELL: '/bin/sh',
			LC_ALL: 'C',
			XDG_STATE_HOME: join(dir, 'state'),
			XDG_DATA_HOME: join(dir, 'data'),
			DATA_DIR: member?.dataDir,
			NAME: member?.name,
			PEER_URL: member?.lastValueOf('--initial-advertise-peer-urls'),
			...this.#happened.env,
		};
	}

	/** `script` provides the terminal, on which questions are answered as a user does. */
	#shell(command: string, step: ActionStep, codes: readonly number[]): Promise<string> {
		const options = { cwd: this.#cluster.dir, env: this.#environment(step), stdio: 'pipe' } as const;
		const child = start('script', ['--quiet', '--return', '--command', command, '/dev/null'], options);
		let [output, unanswered] = ['', ''];
		return new Promise((resolve, reject) => {
			const deadline = setTimeout(() => endChild(child, 'SIGKILL'), 90_000);
			const answer = async (asked: string) => {
				if (asked.includes('Done?')) await this.#doForPlan(step, asked);
				child.stdin.write(asked.includes('[y/N]') ? 'y\n' : `${rootPassword}\n`);
			};
			child.stdout.on('data', data => {
				output += data;
				unanswered += data;
				if (/\[y\/N\]|Password( of root)?:/.test(unanswered)) {
					answer(unanswered).catch(reject);
					unanswered = '';
				}
			});
			child.on('error', reject);
			child.on('close', code => {
				clearTimeout(deadline);
				if (codes.includes(code ?? -1)) resolve(output.replaceAll('\r', ''));
				else reject(new Error(`${command}\nended with ${code}:\n${output.slice(-3000)}`));
			});
		});
	}
}
