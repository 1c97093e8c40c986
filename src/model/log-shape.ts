import * as v from 'valibot';
import { moment, number, objectOf, text } from '../base/schema.ts';
import type { LogDigest, LogGroup, LogMessage } from './log-facts.ts';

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

const messages = v.array(
	objectOf<LogMessage>()({
		text,
		level: v.picklist(['info', 'warn', 'error', 'fatal']),
		count: number,
		lineNumber: number,
		time: v.exactOptional(moment),
		program: v.exactOptional(text),
		group: v.exactOptional(text),
		phase: v.exactOptional(v.picklist(['start', 'ready'])),
		isBeforeStart: v.exactOptional(v.literal(true)),
	}),
);

export const logShape = objectOf<LogDigest>()({
	document: text,
	lines: number,
	foreign: number,
	unread: v.exactOptional(text),
	program: v.exactOptional(text),
	ending: v.exactOptional(v.picklist(['error', 'signal', 'success'])),
	isRunning: v.exactOptional(v.literal(true)),
	lastErrors: v.exactOptional(messages),
	tail: v.exactOptional(messages),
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
