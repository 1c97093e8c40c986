import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { crc32c } from '../format/crc32c.ts';
import { bytesOf, liveKeys, type LiveKey } from '../format/live-keys.ts';
import type { KeyValue } from '../format/key-value.ts';
import { finish, yieldingBetween } from '../../base/node/yielding.ts';
import { newestStoredRevision } from './hash.ts';
import { prefixFilter, refuseCompacted } from './keys.ts';
import { bytesField, printable } from './printable.ts';
import type { Row, Subcommand } from './subcommand.ts';
import { Target } from './target.ts';
import { Values } from './values.ts';
import { openEtcdPath } from '../node/open-packed.ts';

/** The keys that differ between two databases, by default at the newest revision that both have. */
export const diff: Subcommand = {
	layout: 'table',
	columns: () => ({
		shownKey: t('key'),
		difference: t('difference'),
		revisionA: t('revision in first database'),
		revisionB: t('revision in second database'),
	}),
	async *rows(target, { argument, revision, prefix }, signal) {
		if (argument === undefined) {
			throw new ExpectedError(t('Specify what to compare with: inspect PATH diff OTHER.'));
		}
		using opened = await openEtcdPath(argument, signal);
		const other = new Target(opened.path);
		try {
			const at = revision ?? (await commonRevision(target, other));
			const keysOfA = await keysAt(target, at, prefix, signal);
			const keysOfB = await keysAt(other, at, prefix, signal);
			const [a, b] = [new Values(target), new Values(other)];
			const names = [...new Set([...keysOfA.keys(), ...keysOfB.keys()])].sort();
			for await (const name of yieldingBetween(names, signal)) {
				const [inA, inB] = [keysOfA.get(name), keysOfB.get(name)];
				const difference = differenceOf(a, inA, b, inB);
				if (difference !== undefined) {
					yield rowOf(bytesOf(name), difference, inA, inB);
				}
			}
			a.end();
			b.end();
			target.takeAll(other);
		} finally {
			other.close();
		}
	},
};

type Difference = 'only in the first' | 'only in the second' | 'revision' | 'value';

/** An empty list of differences must not pass for equal data, so later writes get a note. */
async function commonRevision(target: Target, other: Target): Promise<number> {
	const [own, others] = [await newestOf(target), await newestOf(other)];
	const common = Math.min(own, others);
	if (own !== others) {
		const { path } = own > others ? target : other;
		target.notes.push(
			t(
				'Compared at revision {0}. Only {1} has later writes, up to revision {2}. They are not listed here: `{3}` shows them last.',
				common,
				path,
				Math.max(own, others),
				shellCommand(['quorum', 'inspect', path, 'keys', '--revisions']),
			),
		);
	}
	return common;
}

function newestOf(target: Target): Promise<number> {
	return target.readDatabase(async database => newestStoredRevision(database), { follow: true });
}

function keysAt(target: Target, revision: number, prefix: string | undefined, signal: AbortSignal) {
	return target.readDatabase(
		database => {
			refuseCompacted(database, revision);
			return finish(liveKeys(database, revision, prefixFilter(prefix)), signal);
		},
		{ follow: true },
	);
}

function differenceOf(
	a: Values,
	inA: LiveKey | undefined,
	b: Values,
	inB: LiveKey | undefined,
): Difference | undefined {
	if (!inA || !inB) {
		return inA ? 'only in the first' : 'only in the second';
	}
	if (inA.revision.main !== inB.revision.main || inA.version !== inB.version || inA.lease !== inB.lease) {
		return 'revision';
	}
	const [sumA, sumB] = [sumOf(a.at(inA.revision)), sumOf(b.at(inB.revision))];
	// Undefined if a value no longer exists or cannot be read; reported separately.
	return sumA === undefined || sumB === undefined || sumA === sumB ? undefined : 'value';
}

function sumOf(pair: KeyValue | undefined): number | undefined {
	return pair && crc32c(pair.value);
}

function rowOf(key: Uint8Array, difference: Difference, a: LiveKey | undefined, b: LiveKey | undefined): Row {
	return {
		...bytesField('key', key),
		shownKey: printable(key),
		difference,
		revisionA: a?.revision.main,
		revisionB: b?.revision.main,
	};
}
