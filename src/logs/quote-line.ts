import { wholeMessage } from '../base/whole-message.ts';

const ofWriter =
	/ (?:logger|reflector|round-tripper-name|local-member-id|controllerGroup|controllerKind|reconcileID)="[^"]{0,200}"/g;

/** Other empty fields stay, because an empty setting can be the fault. */
const ofAttempt = / (?:(?:server-name|response)=""|type="\*[\w.]{1,100}"|rtt="0s"|attempt=\d+)(?= |$)/g;

/** Without the fields that say nothing about the fault, such as which code wrote the line. */
export function withoutLoggerFields(line: string): string {
	return line.replace(ofWriter, '').replace(ofAttempt, '');
}

/** A line of a log as the evidence of a cause. */
export function quoteLine(line: string, limit?: number): string {
	return wholeMessage(withoutLoggerFields(line), limit);
}
