import * as v from 'valibot';
import type { Collected } from '../engine/collect.ts';
import { ExpectedError } from '../base/errors.ts';
import { factShapes, factsShape } from '../model/shapes/facts-shape.ts';
import { withoutSecrets } from '../engine/redact.ts';
import { withoutSecretsIn } from '../base/secrets.ts';
import { flag, moment, text, textsByName, type Infer } from '../base/schema.ts';
import { isObject } from '../base/shapes.ts';
import { jsonIn, readStored, withVersion, type StoredFields, type StoredFormat } from '../base/stored-format.ts';
import { t } from '../base/localize.ts';

type Recorded = Infer<typeof recorded>;
const recorded = v.object({
	/** Version of the program that made the recording. */
	quorum: text,
	/** Milliseconds since 1970. */
	takenAt: moment,
	connection: v.object({ name: text, skipVerify: flag }),
	facts: factsShape,
	// Can also name the facts of a newer version.
	gaps: textsByName as v.GenericSchema<Collected['gaps']>,
});

/** The facts of a run without its verdicts, so that newer checks can judge it again. */
export interface Recording extends Recorded {
	readonly format: number;
}

export const recordingFormat: StoredFormat<Recorded> = { version: 1, schema: recorded, upgrade: withPresentCauses };

/** Creates a recording without secrets. */
export function recordingOf(
	collected: Collected,
	about: { readonly quorum: string; readonly takenAt: number; readonly name: string; readonly skipVerify: boolean },
): Recording {
	const { quorum, takenAt, name, skipVerify } = about;
	return withVersion(recordingFormat, {
		quorum,
		takenAt,
		connection: { name: withoutSecretsIn(name), skipVerify },
		...withoutSecrets(collected),
	});
}

export function printRecording(recording: Recording): string {
	return `${JSON.stringify(recording)}\n`;
}

/** Parses and validates a recording. Throws `ExpectedError` with the reason. */
export function parseRecording(source: string): Recording {
	const value = jsonIn(source);
	if (value === undefined) {
		throw new ExpectedError(
			/^\s*\{/.test(source)
				? t('This recording is truncated or damaged: it is not valid JSON.')
				: t('This is not a recording: it is not JSON.'),
		);
	}
	if (!isObject(value) || value['format'] === undefined) {
		throw new ExpectedError(t('This is not a recording: it has no format number.'));
	}
	const read = readStored(recordingFormat, value);
	if ('problem' in read) {
		throw new ExpectedError(read.problem);
	}
	// Facts of a newer version are not validated and not used.
	const known = Object.entries(read.value.facts).filter(([name]) => Object.hasOwn(factShapes, name));
	return withVersion(recordingFormat, { ...read.value, facts: Object.fromEntries(known) });
}

/** The cause `omitted` of a missing answer was also stored as `untold`. */
function withPresentCauses(fields: StoredFields): StoredFields {
	if (!isObject(fields['facts'])) {
		// A list would pass as an object without facts.
		return { ...fields, facts: undefined };
	}
	const upgraded = (reply: unknown): unknown =>
		isObject(reply) && isObject(reply['silence']) && reply['silence']['cause'] === 'untold'
			? { ...reply, silence: { ...reply['silence'], cause: 'omitted' } }
			: reply;
	const facts = Object.entries(fields['facts']).map(([name, fact]) => [
		name,
		Array.isArray(fact) ? fact.map(upgraded) : fact,
	]);
	return { ...fields, facts: Object.fromEntries(facts) };
}
