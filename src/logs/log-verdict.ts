import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { findingsOf, type CheckVerdict, type Report } from '../engine/report.ts';
import type { LogDigest } from '../model/log-facts.ts';
import { nameOfLog } from './log-name.ts';

/** All other checks of logs are about etcd. */
const ofAnyProgram =
	/^log\/(?:api-server-unreachable|authentication-failing|container-restarting|decryption-failing|disk-full|etcd-unreachable|failure|file-descriptors|manifest-invalid|other-errors|out-of-memory|retried-errors|runtime-unhealthy|start-refused|webhook-failing)$/;
const withEtcd: ReadonlySet<string | undefined> = new Set(['etcd', 'k3s', 'rke2', 'K3s/RKE2']);

/** A text is healthy only if its program is known, and runs or ended successfully. Otherwise the report says what it shows. */
export function withLogVerdict(report: Report, logs: readonly LogDigest[]): Report {
	const doubtful = logs.filter(log => log.program === undefined || !(log.isRunning || log.ending === 'success'));
	const verdicts = report.verdicts.map(verdict => withoutUnprovenPass(verdict, logs));
	const hasCause = (report.causes ?? []).length > 0;
	if (hasCause || doubtful.length === 0) {
		return { ...report, verdicts };
	}
	const notes = [...report.notes, ...doubtful.flatMap(notesOn)];
	// An error that a check knows is an answer, too.
	const isKnown = findingsOf(report).some(
		({ check, severity }) => severity === 'error' && check !== 'log/other-errors',
	);
	return isKnown ? { ...report, verdicts } : { ...report, verdicts, notes, isUnexplained: true };
}

function withoutUnprovenPass({ check, verdict }: CheckVerdict, logs: readonly LogDigest[]): CheckVerdict {
	if (verdict.kind !== 'passed' || !check.startsWith('log/') || ofAnyProgram.test(check) || logs.some(isOfEtcd)) {
		return { check, verdict };
	}
	return logs.some(({ program }) => program === undefined)
		? {
				check,
				verdict: { kind: 'unknown', missing: ['logs'], reason: t('It is not known which program wrote the text.') },
			}
		: { check, verdict: { kind: 'notApplicable', reason: t('The text is not a log of etcd.') } };
}

function isOfEtcd({ program, tail = [] }: LogDigest): boolean {
	return withEtcd.has(program) || tail.some(message => withEtcd.has(message.program));
}

function notesOn(log: LogDigest): string[] {
	const errors = (log.lastErrors ?? []).map(({ lineNumber, text }) =>
		t('{0}, error on line {1}: {2}', nameOfLog(log.document), lineNumber, wholeMessage(text)),
	);
	return [endingOf(log), ...errors];
}

function endingOf({ document, program, ending, foreign, lines }: LogDigest): string {
	const name = nameOfLog(document);
	if (lines === 0) {
		return t('{0} is empty.', name);
	}
	if (foreign >= lines) {
		return t('{0} is not an etcd file and contains no log lines of etcd or Kubernetes.', name);
	}
	if (ending === 'error') {
		return t('{0}: {1} ended with an error.', name, program ?? t('the component'));
	}
	if (ending === 'signal') {
		return t('{0}: {1} was stopped by a signal.', name, program ?? t('the component'));
	}
	return program === undefined
		? t('{0}: it is not known which program wrote this.', name)
		: t('{0} does not show whether {1} runs or how it ended.', name, program);
}
