import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { hideSecrets } from '../../src/host/mask/placeholders.ts';
import { parseDestination } from '../../src/net/ssh/ssh-host.ts';
import { stepsOfTrials } from '../../src/operations/changes/trial-steps.ts';
import { planUndo } from '../../src/operations/changes/undo-plan.ts';
import { diagnoseTarget } from '../../src/operations/run/changes/diagnose-target.ts';
import { readNodeFile } from '../../src/operations/run/changes/node-file.ts';
import { planChanges } from '../../src/operations/run/changes/plan-changes.ts';
import { prepareHostChanges } from '../../src/operations/run/changes/prepare-hosts.ts';
import { executePlan } from '../../src/operations/run/execute-plan.ts';
import { readJournal } from '../../src/operations/run/journals.ts';
import type { Machines } from '../drills/machines.ts';
import { yesHost } from './plans.ts';

const signal = new AbortController().signal;

export function runPlan(plan, folder: string, more = {}) {
	const connection = { name: '', endpoints: [], access: 'operations' };
	return executePlan(plan, { connection, secrets: {}, folder }, yesHost(more));
}

/** Plans changes from this process, whose `ssh` reaches the hosts of the lab through the network of its workstation. */
export async function openChanges(machines: Machines) {
	const pidFile = join(machines.dir, 'workstation.pid');
	machines.launch('sh', '-c', `echo $$ >${pidFile}; exec sleep infinity`);
	const pid = (await machines.run(`until [ -s ${pidFile} ]; do sleep 0.1; done; cat ${pidFile}`)).trim();
	const relay = `nsenter --target=${pid} --mount --net bash -c 'exec 3<>/dev/tcp/%h/22 || exit; cat <&0 >&3 & exec cat <&3'`;
	const config = join(machines.dir, 'ssh_config_of_test');
	writeFileSync(config, `${readFileSync(machines.sshConfig, 'utf8')}ProxyCommand ${relay}\n`);
	const folder = join(machines.dir, 'state');
	process.env['XDG_STATE_HOME'] = machines.dir;
	const hosts = machines.hosts.map(({ name }) => ({ ssh: parseDestination(name, config) }));
	return changesOf({ kind: 'ssh', hosts }, folder);
}

/** `folder` gets the journals. */
export function changesOf(nodes, folder: string) {
	const target = { name: 'lab', isProduction: false, nodes, timeoutMs: 10_000 };
	const diagnose = () => diagnoseTarget(target, signal);
	return {
		folder,
		diagnose,
		/** What the editor saves after `edit` has changed the text that it shows. */
		async edit(run, { name: host }, path: string, edit: (text: string) => string) {
			const original = await readNodeFile(target, run, host, path, signal);
			return { kind: 'write-file', host, path, original, text: edit(hideSecrets({ host, path }, original)) };
		},
		async plan(run, changes, timerSeconds?: number) {
			const plan = await planChanges({ changes }, target, signal, run);
			if (timerSeconds === undefined) return plan;
			const { trials } = await prepareHostChanges(changes, { planId: plan.id, target, run, signal }, { timerSeconds });
			return { ...plan, steps: stepsOfTrials(trials) };
		},
		run: (plan, more = {}) => runPlan(plan, folder, more),
		async complete(plan, more = {}) {
			const end = await runPlan(plan, folder, more);
			assert.equal(end.outcome, 'completed', end.reported);
		},
		undo: async ({ id }) => runPlan(planUndo(await readJournal(folder, id), Date.now()), folder),
	};
}

/** Repeats a script on a host until it succeeds. */
export async function until(host, script: string, seconds = 80): Promise<void> {
	const end = Date.now() + seconds * 1000;
	while ((await host.run(`if { ${script}; } >/dev/null 2>&1; then echo yes; fi`)) === '') {
		assert.ok(Date.now() < end, `${host.name}: ${script}`);
		await setTimeout(300);
	}
}
