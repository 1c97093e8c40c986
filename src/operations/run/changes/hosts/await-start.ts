import { ExpectedError } from '../../../../base/errors.ts';
import { t } from '../../../../base/localize.ts';
import { sleep } from '../../../../base/node/wait.ts';
import { componentIn } from '../../../../host/analysis/machine.ts';
import { probeMembers } from '../../../../host/node/collect.ts';
import { readHostState } from '../../../../host/node/read-state.ts';
import type { HostShell } from '../../../../host/node/shell.ts';
import type { HostState } from '../../../../model/host.ts';
import { listRestarted } from '../../../changes/hosts/member-effects.ts';
import { memberProbeOf } from '../../../changes/hosts/member-probe.ts';
import type { NodeService, NodeWork } from '../../../changes/hosts/node-action.ts';
import { works } from '../../../changes/hosts/services.ts';
import { describeFailedStart, judgeStart, type StartView } from '../../../changes/hosts/start-progress.ts';

/** A restart whose result is awaited. */
export interface Start {
	readonly shell: HostShell;
	readonly work: NodeWork;
	/** By the clock of the host. */
	readonly since: number;
	/** Ends the wait without an error. */
	readonly signal: AbortSignal;
	tell(message: string): void;
}

const pauseMs = 1000;
const questionMs = 3000;
/** Quorum defaults: how long a host may be unreachable, and how long other components get to follow. */
const silenceMs = 30_000;
const bystanderMs = 60_000;
/** A kubelet is healthy before it has ended the pods that it no longer wants. Quorum default. */
const replaceMs = 20_000;

/**
 * Waits for the new processes. Throws `ExpectedError` if a component fails that worked before. For another one, it returns the
 * failure as a sentence, because a fix can uncover the next fault.
 */
export async function awaitStart(services: readonly NodeService[], start: Start): Promise<string | undefined> {
	const { work, signal, since } = start;
	const restarted = listRestarted(work.services);
	const failures: string[] = [];
	let [open, areWorking] = [services, true];
	let state: HostState | undefined;
	while (open.length > 0 && !signal.aborted) {
		start.tell(t('Waiting for {0} on {1}.', open.map(({ component }) => component).join(', '), work.name));
		const earlier = state;
		state = await readAgain(start);
		const starting: NodeService[] = [];
		for (const service of open) {
			const member = await askMember(service, state, start);
			const progress = judgeStart(service, { since, state, earlier, restarted, member });
			if (progress === 'starting') {
				starting.push(service);
			} else if (progress === 'exited' || progress === 'late') {
				failures.push(
					reportFailure(service, describeFailedStart(service.component, work.name, progress, { state, since })),
				);
			}
			areWorking &&= progress === 'works' || progress === 'starting';
		}
		open = starting;
	}
	if (state && areWorking) {
		await awaitBystanders(state, start);
	}
	return failures.join(' ') || undefined;
}

function reportFailure({ worked }: NodeService, sentence: string): string {
	if (worked) {
		throw new ExpectedError(sentence);
	}
	return sentence;
}

/** With the settings that the member has now. */
async function askMember(
	{ component }: NodeService,
	state: HostState,
	{ shell, work: { member } }: Start,
): Promise<StartView['member']> {
	if (member?.component !== component) {
		return undefined;
	}
	const runs = componentIn(state, component)?.process !== undefined;
	const probe = memberProbeOf(shell.name, state);
	const answers = new Map(runs ? await probeMembers(shell, probe, probe.urls) : []);
	// Its advertised URL, which is last, can lead to another member.
	const [own] = probe.urls.flatMap(url => answers.get(url) ?? []);
	return { hadLeader: member.hadLeader, hasLeader: own?.hasLeader };
}

/** They lose their connection or their lease, and the diagnosis must not take that for a new fault. */
async function awaitBystanders(first: HostState, start: Start): Promise<void> {
	const { work, signal, since } = start;
	for (let state = first; state.now - first.now < bystanderMs && !signal.aborted; state = await readAgain(start)) {
		const now = state;
		const waiting = now.components.filter(one => work.bystanders.includes(one.component) && !works(one, now));
		if (waiting.length === 0 && !(work.replacesPods && state.now - since < replaceMs)) {
			return;
		}
		const names = (waiting.length > 0 ? waiting : work.services).map(({ component }) => component);
		start.tell(t('Waiting for {0} on {1}.', names.join(', '), work.name));
	}
}

async function readAgain({ shell, work, signal }: Start): Promise<HostState> {
	const unit = work.services.find(({ component }) => component === 'etcd')?.unit;
	const end = Date.now() + silenceMs;
	for (;;) {
		await sleep(pauseMs, signal);
		try {
			return await readHostState(shell, { timeoutMs: questionMs, unit });
		} catch (error) {
			if (!(error instanceof ExpectedError) || Date.now() > end || signal.aborted) {
				throw error;
			}
		}
	}
}
