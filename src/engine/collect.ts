import { ExpectedError, messageOf } from '../base/errors.ts';
import type { FactName, Facts, Probes, Revision } from '../model/facts.ts';
import { identify } from '../model/members.ts';
import { PermissionError, type Permission } from '../model/permission.ts';
import { t } from '../base/localize.ts';

/** The facts of a run, and the reason for each missing one. */
export interface Collected {
	readonly facts: Partial<Facts>;
	readonly gaps: Partial<Record<FactName, string>>;
	/** Permissions that would provide missing facts. Not part of a recording. */
	readonly refused?: Partial<Record<FactName, Permission>>;
}

/** Called for a bug in a probe, to log it with its stack. The run continues without that fact. */
export type OnBug = (fact: FactName, error: unknown) => void;

export interface CollectListener {
	readonly onAnswer?: (fact: FactName, soFar: Partial<Facts>) => void;
	/** Called at most once: when all probes that have not ended wait for their second sample. */
	readonly onInterim?: ((soFar: Collected) => void) | undefined;
}

/** Runs all probes at once. A probe that fails leaves a gap and does not affect the others. */
export async function collect(
	probes: Partial<Probes>,
	names: Iterable<FactName>,
	signal: AbortSignal,
	onBug: OnBug,
	{ onAnswer, onInterim }: CollectListener = {},
): Promise<Collected> {
	const facts: Partial<Record<FactName, unknown>> = {};
	const gaps: Partial<Record<FactName, string>> = {};
	const refused: Partial<Record<FactName, Permission>> = {};
	const interim = new Map<FactName, unknown>();
	const revisions: Revision[] = [];
	const unheard = new Set(names);
	const hear = (name: FactName): void => {
		if (unheard.delete(name) && unheard.size === 0 && interim.size > 0) {
			// Safe because `Probes` ties each name to its type.
			onInterim?.({
				facts: identify({ ...facts, ...Object.fromEntries(interim) } as Partial<Facts>),
				gaps: { ...gaps },
			});
		}
	};
	const ask = async (name: FactName) => {
		try {
			const probe = probes[name];
			if (!probe) {
				throw new ExpectedError(t('This source does not provide this data.'));
			}
			const note = (soFar: unknown): void => {
				interim.set(name, soFar);
				hear(name);
			};
			facts[name] = await probe(signal, note, revision => revisions.push(revision));
		} catch (error) {
			gaps[name] = messageOf(error);
			if (error instanceof PermissionError) {
				refused[name] = error.permission;
			} else if (!(error instanceof ExpectedError)) {
				onBug(name, error);
			}
		}
		interim.delete(name);
		hear(name);
		// Safe because `Probes` ties each name to its type.
		onAnswer?.(name, facts as Partial<Facts>);
	};
	await Promise.all([...unheard].map(ask));
	// Safe because `Probes` ties each name to its type.
	const revised = revisions.reduce((known, revise) => revise(known), facts as Partial<Facts>);
	return { facts: identify(revised), gaps, ...(Object.keys(refused).length > 0 && { refused }) };
}
