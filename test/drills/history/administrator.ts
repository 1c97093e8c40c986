import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { endChild, start } from '../../../scripts/setup/exec.mjs';
import { parseJournal, standingOf, type Journal } from '../../../src/operations/journal.ts';
import type { Host } from '../drill.ts';
import { findQuorum } from '../quorum.ts';
import { onEach, succeeds, waitFor, type HistoryLab } from './lab.ts';
import type { Settings } from './settings.ts';

const deadlineSeconds = 600;
const findTimers = "find /var/lib/quorum -name 'timer.*' 2>/dev/null";

export interface Ended {
	/** Undefined if the process was killed. */
	readonly code: number | undefined;
	readonly output: string;
}

/** `kill` ends the process after its change, while it diagnoses. `cancel` acts at the same step. */
export type AfterEdit = 'keep' | 'undo' | 'cancel' | 'kill';

const consentFor = (names: readonly string[]) => ['--unlock', '--yes', `--cluster=${names.join('+')}`];

/** Uses Quorum on the workstation of a lab. */
export class Administrator {
	/** All commands and their output. */
	transcript = '';
	/** The losses in the plans that were read and then approved. `--yes` comes before its plans, so it adds none. */
	readonly namedLosses: string[] = [];
	readonly #lab: HistoryLab;
	readonly #names: string[];
	readonly #folder: string;

	constructor(lab: HistoryLab) {
		this.#lab = lab;
		this.#names = lab.hosts.map(({ name }) => name);
		this.#folder = join(lab.stateHome, 'quorum');
	}

	diagnose(): Promise<Ended> {
		return this.#quorum(['diagnose', ...this.#access]);
	}

	/** `read`: the hosts that answer, which give the cluster its name. */
	fix({ isKilled = false, read = this.#names } = {}): Promise<Ended> {
		return this.#quorum(['fix', ...consentFor(read), ...this.#access], isKilled);
	}

	undo(planId: string): Promise<Ended> {
		return this.#quorum(['plan', 'undo', planId, ...consentFor(this.#names)]);
	}

	async edit(host: Host, settings: Settings, then: AfterEdit): Promise<Ended> {
		const { cluster, settingsPath: path, shape } = this.#lab;
		const access = { names: this.#names, sshConfig: cluster.machines.sshConfig, folder: this.#folder };
		const order = { ...access, host: host.name, path, style: shape.style, settings, then };
		const cache = join(import.meta.dirname, '..', '..', 'support', 'compile-cache.ts');
		const node = ['nice', '-n', '5', process.execPath, '--require', cache];
		const command = [...node, join(import.meta.dirname, 'editor.ts'), JSON.stringify(order)];
		const earlier = new Set(this.listJournals().map(({ plan }) => plan.id));
		const ended = await this.#run(`edit ${host.name} ${JSON.stringify(settings)}, ${then}`, command, then === 'kill');
		if (ended.code !== undefined && !ended.output.includes('The editor has ended.')) {
			throw new Error(`The editor has crashed: ${ended.output}`);
		}
		this.namedLosses.push(...this.listJournals().flatMap(({ plan }) => (earlier.has(plan.id) ? [] : plan.losses)));
		return ended;
	}

	/** One for each plan that was approved. */
	listJournals(): Journal[] {
		const paths = globSync(join(this.#folder, 'plans', '*.jsonl'));
		return paths.flatMap(path => parseJournal(readFileSync(path, 'utf8')) ?? []);
	}

	async listArmed(): Promise<Host[]> {
		const { hosts } = this.#lab;
		const areArmed = await onEach(hosts, host => succeeds(host, `${findTimers} | grep .`));
		return hosts.filter((_, index) => areArmed[index]);
	}

	/** Runs the script of each armed timer without its wait. It gets a new unit, because a reload in the lab forgets the old one. */
	async fireTimers(): Promise<void> {
		await onEach(await this.listArmed(), async host => {
			const log = await host.run(`for timer in $(${findTimers}); do
					sed -i -E 's/^await [0-9]+ is_disarmed/await 0 is_disarmed/' $timer
					grep -q '^await 0 is_disarmed' $timer
					systemctl stop quorum-put-back-\${timer##*.}
					systemd-run --quiet --unit=quorum-put-back-again-\${timer##*.} /bin/sh $timer
					echo $timer
				done`);
			const isAtWork = 'systemctl list-units --state=active "quorum-put-back-*" | grep put-back';
			await waitFor(`the timer of ${host.name}`, async () => !(await succeeds(host, isAtWork)), 150);
			this.transcript += `$ the timer fires on ${host.name}\n${log}\n`;
		});
	}

	get #access(): string[] {
		return ['--window=1s', `--ssh-config=${this.#lab.cluster.machines.sshConfig}`, '--ssh', ...this.#names];
	}

	#quorum(args: readonly string[], isKilled = false): Promise<Ended> {
		return this.#run(`quorum ${args.join(' ')}`, [findQuorum(), ...args], isKilled);
	}

	#hasMadeChange(): boolean {
		return this.listJournals().some(journal =>
			journal.plan.steps.some(
				step => step.action.kind === 'diagnose' && step.action.when === 'after' && standingOf(journal, step) !== 'open',
			),
		);
	}

	async #run(title: string, command: readonly string[], isKilled: boolean): Promise<Ended> {
		const { cluster, stateHome } = this.#lab;
		const { dir, workstationFlags } = cluster.machines;
		const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: dir, XDG_STATE_HOME: stateHome };
		const args = ['--pdeathsig', 'KILL', 'nsenter', ...workstationFlags, ...command];
		const child = start('setpriv', args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
		let output = '';
		for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', text => (output += text));
		const closed = once(child, 'close');
		const isOver = () => child.exitCode !== null || child.signalCode !== null || (isKilled && this.#hasMadeChange());
		try {
			await waitFor(title, isOver, deadlineSeconds);
		} finally {
			endChild(child, 'SIGKILL');
			await closed;
			this.transcript += `$ ${title}\n${output}[${child.signalCode ?? `exit ${child.exitCode}`}]\n\n`;
		}
		if (child.exitCode === null && !isKilled) throw new Error(`${title} ended with ${child.signalCode}: ${output}`);
		return { code: child.exitCode ?? undefined, output };
	}
}
