import type { FactName, From, Reply, RequestFailure } from './facts.ts';
import type { NotApplicable, Subject, Unknown } from './finding.ts';
import { t } from '../base/localize.ts';

export type Answered<T> = From & { readonly answer: T };
export type FailedReply = From & { readonly silence: RequestFailure };

export function isAnswered<T>(reply: Reply<T>): reply is Answered<T> {
	return 'answer' in reply;
}

export function answersOf<T>(replies: readonly Reply<T>[]): Answered<T>[] {
	return replies.filter(isAnswered);
}

export function failedReplies<T>(replies: readonly Reply<T>[]): FailedReply[] {
	return replies.filter((reply): reply is FailedReply => !isAnswered(reply));
}

/** Whether it is unknown if the endpoint was queried, because an imported file omits it. */
export function isOmitted(reply: Reply<unknown>): boolean {
	return !isAnswered(reply) && reply.silence.cause === 'omitted';
}

/** Yields unknown for these endpoints, in a check that judges how members fail to respond. */
export function* omitted(replies: readonly Reply<unknown>[], fact: FactName): Generator<Unknown> {
	yield* unknownFor(failedReplies(replies).filter(isOmitted), fact);
}

/** One sentence for all endpoints that failed for the same reason. */
function* unknownFor(silent: readonly FailedReply[], fact: FactName): Generator<Unknown> {
	for (const [message, alike] of Map.groupBy(silent, ({ silence }) => silence.message)) {
		yield { unknown: t('{0}: {1}', alike.map(labelOf).join(', '), message), missing: [fact] };
	}
}

/**
 * Returns the answers, for a check that judges every member. Members that did not respond are reported as unknown, so
 * the verdict is never `passed` for a member that was not checked. Members whose version or role does not support the
 * request (a learner has no hash) are skipped. Use it as `const seen = yield* answered(facts.statuses, 'statuses')`.
 */
export function* answered<T>(
	replies: readonly Reply<T>[],
	fact: FactName,
): Generator<Unknown | NotApplicable, Answered<T>[]> {
	if (replies.length === 0) {
		yield { unknown: t('No member was queried.'), missing: [fact] };
	}
	const silent = failedReplies(replies);
	yield* unknownFor(
		silent.filter(({ silence }) => silence.cause !== 'unsupported'),
		fact,
	);
	const unsupported = silent.find(({ silence }) => silence.cause === 'unsupported');
	if (unsupported && silent.length === replies.length) {
		yield { notApplicable: unsupported.silence.message };
	}
	return answersOf(replies);
}

/** The member's name if known, otherwise the endpoint. */
export function labelOf(from: From): string {
	return from.memberName ? `${from.memberName} (${from.endpoint})` : from.endpoint;
}

export function subjectOf(from: From): Subject {
	return {
		kind: 'member',
		endpoint: from.endpoint,
		...(from.memberId !== undefined && { id: from.memberId }),
		...(from.memberName !== undefined && { name: from.memberName }),
	};
}

/** The names of the members that are known. */
export function memberNames(replies: readonly From[]): string[] {
	return replies.flatMap(({ memberName }) => memberName || []);
}
