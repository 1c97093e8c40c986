import * as v from 'valibot';
import { moment, number, objectOf, text } from '../base/schema.ts';
import type { LogDigest, LogGroup } from './log-facts.ts';

const groups = v.array(
	objectOf<LogGroup>()({
		line: text,
		text: v.exactOptional(text),
		count: number,
		lineNumber: number,
		first: v.exactOptional(moment),
		last: v.exactOptional(moment),
		longestMs: v.exactOptional(number),
		isFatal: v.exactOptional(v.literal(true)),
		isBeforeStart: v.exactOptional(v.literal(true)),
		details: v.array(objectOf<LogGroup['details'][number]>()({ field: text, value: text, count: number })),
	}),
);

export const logShape = objectOf<LogDigest>()({
	document: text,
	lines: number,
	foreign: number,
	unread: v.exactOptional(text),
	program: v.exactOptional(text),
	memberId: v.exactOptional(text),
	initialCluster: v.exactOptional(text),
	first: v.exactOptional(moment),
	last: v.exactOptional(moment),
	groups,
	otherErrors: groups,
	retriedErrors: v.exactOptional(groups),
	defragmented: v.exactOptional(
		objectOf<NonNullable<LogDigest['defragmented']>>()({ sizeBytes: number, inUseBytes: number }),
	),
	compactions: v.array(objectOf<LogDigest['compactions'][number]>()({ revision: number, hash: text })),
});
