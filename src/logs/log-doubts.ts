import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import type { LogDigest } from '../model/log-facts.ts';
import { nameOfLog } from './log-name.ts';

/** A text is healthy only if its program is known, and runs or ended successfully. Otherwise, these say what it shows. */
export function findDoubts(logs: readonly LogDigest[]): string[] {
	return logs.filter(log => !showsHealth(log)).flatMap(notesOn);
}

function showsHealth({ program, isRunning, ending }: LogDigest): boolean {
	return program !== undefined && (isRunning === true || ending === 'success');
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
