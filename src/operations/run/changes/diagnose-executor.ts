import type { Run } from '../../../app/diagnosis.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { sleep } from '../../../base/node/wait.ts';
import { compareRuns, readBaseline } from '../../changes/compare-runs.ts';
import type { Baseline, DiagnoseAction, PlanDiagnosis } from '../../changes/diagnosis-shape.ts';
import { compareMs, judgeTrial, settleMs } from '../../changes/judge-trial.ts';
import { Undecided, type Executor, type StepRun } from '../../executor.ts';

/** An older diagnosis is repeated before the first change, because the question can stay open for hours. Quorum default. */
const freshMs = 45_000;
const pauseMs = 1000;
/** The diagnoses end before the time limit of their step, which would count as a failure. */
const shareOfStep = 0.98;

/** Compares each trial with the diagnosis before it. Tests give it their own clock. */
export function diagnoseExecutor(
	{ baseline: planned, fault }: PlanDiagnosis,
	diagnose: (signal: AbortSignal) => Promise<Run>,
	clock = { now: Date.now, sleep },
): Pick<Executor<DiagnoseAction, never>, 'act'> {
	let baseline: Baseline = planned;
	const read = async ({ deadline, cancelled }: StepRun, limit = deadline): Promise<Run> => {
		const signal = AbortSignal.any([limit, deadline, cancelled]);
		try {
			const run = await diagnose(signal);
			// Otherwise, all that has not responded yet would count as down.
			signal.throwIfAborted();
			return run;
		} catch (error) {
			if (limit !== deadline && limit.aborted) {
				throw new Undecided(t('The diagnosis after the change had no result in time.'));
			}
			throw signal.aborted ? new ExpectedError(t('The diagnosis was stopped before it had a result.')) : error;
		}
	};
	const before = async (step: StepRun): Promise<undefined> => {
		if (clock.now() - baseline.at < freshMs) {
			return;
		}
		const run = await read(step);
		const { uncured, stillFails } = compareRuns(baseline, run, fault);
		if (fault && !uncured && stillFails === undefined) {
			throw new ExpectedError(t('The plan is outdated: the diagnosis no longer shows its fault. Diagnose again.'));
		}
		baseline = readBaseline(run);
	};
	const after = async (mustCure: boolean, step: StepRun): Promise<string> => {
		const since = clock.now();
		const limit = AbortSignal.timeout(Math.ceil(step.timeoutMs * shareOfStep));
		for (;;) {
			const waitedMs = clock.now() - since;
			const run = await read(step, limit);
			const tookMs = clock.now() - since - waitedMs;
			const waited = waitedMs / (runsKubernetes(run, baseline) ? settleMs.kubernetes : settleMs.etcd);
			const isLast = waitedMs + 2.5 * tookMs > compareMs;
			const { decision, reported } = judgeTrial(
				compareRuns(baseline, run, mustCure ? fault : undefined),
				waited,
				isLast,
			);
			if (decision === 'ask') {
				throw new Undecided(reported);
			}
			if (decision === 'put-back') {
				throw new ExpectedError(reported);
			}
			if (decision === 'keep') {
				baseline = readBaseline(run);
				return reported;
			}
			step.tell(reported);
			await clock.sleep(pauseMs, step.cancelled);
		}
	};
	return { act: ({ when, mustCure = false }, step) => (when === 'before' ? before(step) : after(mustCure, step)) };
}

function runsKubernetes({ report, collected }: Run, { working }: Baseline): boolean {
	const hosts = collected.facts.hosts ?? [];
	return (
		report.kubernetes !== undefined ||
		working.some(({ id }) => id === 'api') ||
		hosts.some(host => 'state' in host && !['etcd', 'none'].includes(host.state.distribution))
	);
}
