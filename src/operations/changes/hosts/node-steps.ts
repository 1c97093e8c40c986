import { t } from '../../../base/localize.ts';
import { shellCommand } from '../../../base/shell/shell-command.ts';
import { defaultGraceSeconds } from '../../../host/pod-restart.ts';
import { conditionInWords } from '../../condition-in-words.ts';
import type { PutBack, Step } from '../../plan.ts';
import type { Trial } from '../request.ts';
import {
	backupFolder,
	savedFilesFolder,
	type ChangeAction,
	type GuardCondition,
	type NewText,
	type NodeService,
	type NodeWork,
} from './node-action.ts';
import { longestShutdownMs } from './restart-script.ts';
import { startLimitMs } from './start-progress.ts';

/** The work of a plan on one host. `host` is its name in the plan. */
export interface HostWork {
	readonly host: string;
	readonly work: NodeWork;
	readonly texts: readonly NewText[];
}

/** systemd gives a service 90 s to stop, and a script can wait for another one. */
const scriptMs = 5 * 60_000;
/** Without quorum, the guard copies the files of all members, and a slow link carries some 100 kB per second. */
const guardMs = 15 * 60_000;
const awaitMs = startLimitMs + 3 * 60_000;

/** All hosts are changed before the first wait, because a member of etcd needs the others to start. */
export function trialOf(hosts: readonly HostWork[]): Trial {
	const awaited = hosts.filter(({ work }) => work.services.length > 0);
	return { steps: [...hosts.map(changeStep), ...awaited.map(awaitStep)], keep: hosts.map(keepStep) };
}

/** Each work waits for the one before, and all stay or go together. */
export function trialInStages(stages: readonly HostWork[]): Trial {
	const trials = stages.map(stage => trialOf([stage]));
	return { steps: trials.flatMap(({ steps }) => steps), keep: trials.flatMap(({ keep }) => keep) };
}

function changeStep(hostWork: HostWork): Step {
	const { host, work, texts } = hostWork;
	const { name, files, commands, services, votes } = work;
	const saved = files.filter(({ before }) => before !== 'missing').map(({ path }) => path);
	const folder = savedFilesFolder(work);
	const backUp = [
		['install', '-d', '-m', '700', folder],
		['cp', '-a', '--parents', ...saved, folder],
	];
	return {
		id: `change-${name}`,
		title: titleOf(hostWork),
		action: { kind: 'node', operation: 'change', host, work, texts },
		command: commandsOn(name, [
			...describeGuard(votes),
			...(saved.length > 0 ? backUp.map(shellCommand) : []),
			...texts.map(({ path }) => `# ${t('Edit {0} as the diff shows.', path)}`),
			...commands.map(shellCommand),
			...services.flatMap(service => restartCommands(service, service.action)),
		]),
		...(!work.isOneWay && { putBack: putBackOf(hostWork) }),
		canRepeat: true,
		timeoutMs: scriptMs + longestShutdownMs(services) + (votes ? guardMs : 0),
	};
}

function titleOf({ work: { name, services, files, access, commands }, texts }: HostWork): string {
	const paths = (texts.length > 0 ? texts : access).map(({ path }) => path).join(', ');
	const restarted = namesOf(services.filter(({ action }) => action !== 'none'));
	if (paths !== '') {
		return restarted === ''
			? t('Change {0} on {1}', paths, name)
			: t('Change {0} on {1}, and restart {2}', paths, name, restarted);
	}
	if (commands.some(command => command[0] === 'kubeadm' && command.includes('certs'))) {
		return restarted === ''
			? t('Issue a new certificate on {0}', name)
			: t('Issue a new certificate on {0}, and restart {1}', name, restarted);
	}
	if (restarted === '') {
		return t('Make the change on {0}', name);
	}
	if (files.length === 0 && services.every(({ action }) => action === 'start')) {
		return t('Start {0} on {1}', restarted, name);
	}
	return commands.length === 0
		? t('Restart {0} on {1}', restarted, name)
		: t('Make the change on {0}, and restart {1}', name, restarted);
}

function putBackOf({ host, work }: HostWork): PutBack {
	const { name, files, access, undo, services, votes } = work;
	const restore = files.map(({ path, before }) =>
		before === 'missing' ? ['rm', '-f', path] : ['cp', '-a', `${savedFilesFolder(work)}${path}`, path],
	);
	return {
		title: t('Put back the old state of {0}', name),
		action: { kind: 'node', operation: 'put-back', host, work },
		command: commandsOn(name, [
			...(interruptsOnWayBack(work) ? describeGuard(votes) : []),
			...restore.map(shellCommand),
			...(access.length > 0 ? [`# ${t('Set the owners and modes in {0}.', `${backupFolder(work)}/access.old`)}`] : []),
			...undo.map(shellCommand),
			...services.flatMap(service => restartCommands(service, service.back)),
		]),
		timeoutMs: scriptMs + awaitMs + longestShutdownMs(services) + (votes ? guardMs : 0),
	};
}

/** For a person who follows the runbook. */
function describeGuard(votes: GuardCondition | undefined): string[] {
	return votes ? [`# ${t('Required: {0}.', conditionInWords(votes))}`] : [];
}

/** The changes that follow this one before the first wait. */
export function listChangedAfter(steps: readonly Step[], action: ChangeAction): ChangeAction[] {
	const later = steps.slice(steps.findIndex(step => step.action === action) + 1);
	const changes: ChangeAction[] = [];
	for (const { action: next } of later) {
		if (next.kind !== 'node' || next.operation !== 'change') {
			break;
		}
		changes.push(next);
	}
	return changes;
}

/** A plain restart leaves nothing to undo. */
export function hasOldState(work: NodeWork): boolean {
	return interruptsOnWayBack(work) || work.access.length + work.undo.length > 0;
}

export function interruptsOnWayBack({ files, services }: NodeWork): boolean {
	return files.length > 0 || services.some(({ back }) => back !== 'none');
}

function restartCommands(
	{ unit, component, graceSeconds = defaultGraceSeconds }: NodeService,
	verb: NodeService['action' | 'back'],
): string[] {
	if (verb === 'none' || verb === 'restart-if-down') {
		return [];
	}
	return unit === undefined
		? [
				`# ${t('If {0} has no new process after {1} s, restart the kubelet and end the old process.', component, graceSeconds + 20)}`,
			]
		: ['systemctl daemon-reload', shellCommand(['systemctl', '--no-block', verb, unit])];
}

function awaitStep({ host, work }: HostWork): Step {
	return {
		id: `await-${work.name}`,
		title: t('Wait for {0} on {1}', namesOf(work.services), work.name),
		action: { kind: 'node', operation: 'await', host, work },
		command: '',
		canRepeat: true,
		timeoutMs: awaitMs + longestShutdownMs(work.services),
	};
}

function keepStep({ host, work }: HostWork): Step {
	return {
		id: `keep-${work.name}`,
		title: t('Keep the change on {0}', work.name),
		action: { kind: 'node', operation: 'keep', host, work },
		command: '',
		canRepeat: true,
		timeoutMs: scriptMs,
	};
}

function commandsOn(name: string, lines: readonly string[]): string {
	return [`# ${name}`, ...lines].join('\n');
}

function namesOf(services: readonly NodeService[]): string {
	return services.map(({ component }) => component).join(', ');
}
