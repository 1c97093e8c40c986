import * as v from 'valibot';
import { flag, moment, number, objectOf, schemaOf, text, texts, textsByName } from '../base/schema.ts';
import { isObject } from '../base/shapes.ts';
import type { CheckId } from './check-ids.ts';
import type { FactName } from './facts.ts';
import { severities } from './finding.ts';
import type * as F from './finding.ts';
import type { Fix, FixEdit, FixSafety, NewDocument, PlainValue } from './fix.ts';

const severity = v.picklist(severities);
const path = v.array(v.union([text, number]));
const occurrence = v.exactOptional(number);
const objectName = { kindName: text, namespace: v.exactOptional(text), name: text };

const subject = schemaOf<F.Subject>()(
	v.variant('kind', [
		v.object({ kind: v.literal('cluster') }),
		v.object({ kind: v.literal('member'), id: v.exactOptional(text), name: v.exactOptional(text), endpoint: text }),
		v.object({ kind: v.literal('file'), document: text }),
		v.object({ kind: v.literal('object'), apiVersion: text, ...objectName }),
	]),
);

export const anchorShape = schemaOf<F.Anchor>()(
	v.variant('kind', [
		v.object({
			kind: v.literal('flag'),
			component: text,
			flags: texts,
			member: v.exactOptional(text),
			document: v.exactOptional(text),
		}),
		v.object({ kind: v.literal('image'), component: text, member: v.exactOptional(text) }),
		v.object({ kind: v.literal('field'), document: text, path, part: v.picklist(['key', 'value']), occurrence }),
		v.object({ kind: v.literal('object-field'), group: text, ...objectName, path }),
		v.object({ kind: v.literal('syntax'), document: text, index: number }),
	]),
);

export const locationShape = objectOf<F.Location>()({
	file: text,
	line: number,
	column: number,
	endLine: number,
	endColumn: number,
});

const scalar = v.union([text, number, flag]);
const value: v.GenericSchema<PlainValue> = v.lazy(() => v.union([scalar, v.array(value), v.record(text, value)]));
const site = { document: text, path };
const into = v.union([text, objectOf<NewDocument>()({ apiVersion: text, kind: text })]);

const edit = schemaOf<FixEdit>()(
	v.variant('kind', [
		v.object({ kind: v.literal('rename'), ...site, occurrence, to: text }),
		v.object({ kind: v.literal('set'), ...site, value: scalar }),
		v.object({ kind: v.literal('insert'), ...site, key: text, value }),
		v.object({ kind: v.literal('insertItem'), ...site, value }),
		v.object({ kind: v.literal('delete'), ...site, occurrence }),
		v.object({ kind: v.literal('move'), ...site, into, to: path, key: text, following: v.exactOptional(number) }),
		v.object({ kind: v.literal('replace'), ...site, value }),
		v.object({ kind: v.literal('insertDash'), ...site, entry: number }),
		v.object({ kind: v.literal('removeDash'), ...site }),
		v.object({ kind: v.literal('insertSeparator'), document: text }),
		v.object({ kind: v.literal('repairLines'), document: text, stray: v.picklist(['fence', 'comment']) }),
		v.object({ kind: v.literal('reshape'), ...site, to: v.picklist(['map', 'list']) }),
		v.object({ kind: v.literal('deleteDocument'), document: text }),
	]),
);

const fixSafety = objectOf<FixSafety>()({
	reason: v.picklist(['sameSettings', 'onlyResult']),
	releaseOf: v.exactOptional(text),
});

const proposal = objectOf<F.Proposal>()({
	component: text,
	members: texts,
	flags: v.exactOptional(textsByName),
	remove: v.exactOptional(texts),
	accepted: v.exactOptional(v.object({ flag: text, min: number, max: v.exactOptional(number) })),
	isSet: v.exactOptional(flag),
	running: v.exactOptional(texts),
	version: v.exactOptional(v.object({ from: text, to: text })),
});

/** Any ID, because other versions have other checks. */
export const checkIdShape = v.custom<CheckId>(id => typeof id === 'string');

export const findingShape = objectOf<F.Finding>()({
	check: checkIdShape,
	key: v.exactOptional(text),
	data: v.exactOptional(v.custom<F.ProblemData>(isObject)),
	formerCheck: v.exactOptional(text),
	title: text,
	message: text,
	remedy: text,
	severity,
	subject,
	anchor: v.exactOptional(anchorShape),
	location: v.exactOptional(locationShape),
	fix: v.exactOptional(objectOf<Fix>()({ title: text, edits: v.array(edit), automatic: v.exactOptional(fixSafety) })),
	proposal: v.exactOptional(proposal),
	change: v.exactOptional(objectOf<F.ShownChange>()({ removed: texts, added: texts, files: texts })),
	notApplied: v.exactOptional(v.object({ files: texts, message: text, remedy: text })),
	peerId: v.exactOptional(text),
	pods: v.exactOptional(v.array(text)),
	isHygiene: v.exactOptional(v.literal(true)),
	firstSeenAt: v.exactOptional(moment),
	previousSeverity: v.exactOptional(severity),
});

/** Any name, because other versions have other facts. */
export const factNameShape = v.custom<FactName>(name => typeof name === 'string');

export const verdictShape = schemaOf<F.Verdict>()(
	v.variant('kind', [
		v.object({ kind: v.literal('passed') }),
		v.object({ kind: v.literal('notApplicable'), reason: text }),
		v.object({
			kind: v.literal('unknown'),
			missing: v.array(factNameShape),
			reason: text,
			isBeyondAccess: v.exactOptional(v.literal(true)),
		}),
		v.object({ kind: v.literal('failed'), findings: v.array(findingShape), reason: v.exactOptional(text) }),
	]),
);
