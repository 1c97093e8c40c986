import { createHash, randomBytes } from 'node:crypto';
import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readTextIfExists, readWithLimits } from '../../base/node/read-file.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { ignoreMissing, writeOwnFile, writing } from '../../base/node/write-file.ts';
import { finish } from '../../base/node/yielding.ts';
import {
	allReadable,
	demandReadable,
	parseStored,
	unreadableInWords,
	withVersion,
	type OnUnreadable,
	type StoredFormat,
} from '../../base/stored-format.ts';
import {
	stateGroupShape,
	stateSummaryShape,
	type ClusterSettings,
	type StateGroup,
	type StateIdentity,
	type StateSummary,
} from '../../model/states/kept-state.ts';
import { areRelated, areSameCluster, haveOtherEtcd, shareId, sharePlace } from './identity.ts';
import { chooseKeptStates, maxStateBytes } from './retention.ts';

/** A state is two files: `NAME.json` has its summary, and each line of `NAME.jsonl.gz` has some items of a group. */
export const stateSummaryFormat: StoredFormat<StateSummary> = { version: 1, schema: stateSummaryShape };
export const stateGroupFormat: StoredFormat<StateGroup> = { version: 1, schema: stateGroupShape };

export interface StoredState {
	/** Without the extension. */
	readonly path: string;
	readonly summary: StateSummary;
}

/** A line is parsed and written without a pause. */
const itemsPerLine = 100;
const maxUnpackedBytes = 400_000_000;
/** Items without a summary are those of a process that was killed, if they are this old. */
const abandonedMs = 3_600_000;

/**
 * The stored states of a cluster, newest first. If several clusters have had its names and addresses, only those that share an ID
 * with it. Throws `ExpectedError` if the folder cannot be read.
 */
export async function listStates(identity: StateIdentity, onUnreadable: OnUnreadable): Promise<StoredState[]> {
	const related = await listRelatedStates(identity, onUnreadable);
	const here = [identity, ...related.map(({ summary }) => summary.identity).filter(each => sharePlace(each, identity))];
	const isAmbiguous = here.some(a => here.some(b => haveOtherEtcd(a, b)));
	return related.filter(
		({ summary }) =>
			areSameCluster(summary.identity, identity) && (!isAmbiguous || shareId(summary.identity, identity)),
	);
}

/** Newest first. Some can be of other clusters. */
async function listRelatedStates(identity: StateIdentity, onUnreadable: OnUnreadable): Promise<StoredState[]> {
	const root = join(stateFolder(), 'states');
	const own = join(root, nameFolder(identity));
	// While the API server is down, its UID is not known.
	const others = identity.uid === undefined ? (await listNames(root)).map(name => join(root, name)) : [];
	const reads = [...new Set([own, ...others])].map(async folder => {
		const [newest] = folder === own ? [] : await listStatesIn(folder, () => undefined, 1);
		const mayBeOwn = folder === own || (newest !== undefined && areRelated(newest.summary.identity, identity));
		return mayBeOwn ? listStatesIn(folder, onUnreadable) : [];
	});
	return (await Promise.all(reads)).flat().sort((a, b) => b.summary.takenAt - a.summary.takenAt);
}

function nameFolder({ uid, authorities, places }: StateIdentity): string {
	return createHash('sha256')
		.update(uid ?? JSON.stringify([authorities.toSorted()[0], places.toSorted()[0]]))
		.digest('hex')
		.slice(0, 16);
}

async function listNames(folder: string): Promise<string[]> {
	return (await writing(folder, () => readdir(folder).catch(ignoreMissing))) ?? [];
}

/** Only the newest `count`. A name starts with the time. */
async function listStatesIn(folder: string, onUnreadable: OnUnreadable, count = Infinity): Promise<StoredState[]> {
	const names = (await listNames(folder).catch(orNone(onUnreadable))) ?? [];
	const reads = names
		.filter(name => /^\d.*\.json$/.test(name))
		.sort()
		.slice(-count)
		.map(async name => {
			const file = join(folder, name);
			const text = await readTextIfExists(file);
			const summary = text === undefined ? undefined : demandReadable(parseStored(stateSummaryFormat, text), file);
			return summary && { path: file.slice(0, -'.json'.length), summary };
		});
	return allReadable(reads, onUnreadable);
}

/** For `catch`: a state that cannot be read or written is no reason to end a diagnosis. */
export function orNone(onProblem: OnUnreadable): (error: unknown) => undefined {
	return error => {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		onProblem(error.message);
		return undefined;
	};
}

/** Throws `ExpectedError` if the file is gone or damaged. */
export async function readGroups({ path, summary }: StoredState, signal: AbortSignal): Promise<StateGroup[]> {
	const file = `${path}.jsonl.gz`;
	const { bytes } = await readWithLimits(file, { maxBytes: maxStateBytes });
	const lines = await promisify(gunzip)(bytes, { maxOutputLength: maxUnpackedBytes }).catch(() => {
		throw createDamage(file);
	});
	const groups = await finish(parsingGroups(lines, file), signal, 1);
	// A file that ends between two groups is valid gzip.
	if (!summary.groups.every(({ name }) => groups.some(group => group.name === name))) {
		throw createDamage(file);
	}
	return groups;
}

function createDamage(file: string): ExpectedError {
	return new ExpectedError(unreadableInWords(file, { problem: t('It is truncated or damaged.') }));
}

function* parsingGroups(lines: Buffer, file: string): Generator<void, StateGroup[]> {
	const parts: StateGroup[] = [];
	for (let start = 0, end = lines.indexOf('\n'); end >= 0; start = end + 1, end = lines.indexOf('\n', start)) {
		parts.push(demandReadable(parseStored(stateGroupFormat, lines.toString('utf8', start, end)), file));
		yield;
	}
	return [...Map.groupBy(parts, ({ name }) => name).values()].flatMap(same =>
		same.slice(0, 1).map(first => ({ ...first, items: same.flatMap(({ items }) => items) })),
	);
}

function* printingGroup(group: StateGroup): Generator<void, Buffer> {
	const lines: Buffer[] = [];
	for (let start = 0; start === 0 || start < group.items.length; start += itemsPerLine) {
		const part = { ...group, items: group.items.slice(start, start + itemsPerLine) };
		lines.push(Buffer.from(`${JSON.stringify(withVersion(stateGroupFormat, part))}\n`));
		yield;
	}
	return Buffer.concat(lines);
}

/** The packed groups by their names, without the largest ones that do not fit. gzip reads them as one file. */
async function packGroups(
	groups: readonly StateGroup[],
	maxBytes: number,
	signal: AbortSignal,
): Promise<Map<string, Buffer>> {
	const parts = [];
	for (const group of groups) {
		const lines = await finish(printingGroup(group), signal, 1);
		parts.push({ name: group.name, unpackedBytes: lines.length, packed: await promisify(gzip)(lines) });
	}
	let [bytes, unpackedBytes] = [0, 0];
	const fitting = parts
		.toSorted((a, b) => a.packed.length - b.packed.length)
		.filter(part => {
			bytes += part.packed.length;
			unpackedBytes += part.unpackedBytes;
			return bytes <= maxBytes && unpackedBytes <= maxUnpackedBytes;
		});
	return new Map(parts.filter(part => fitting.includes(part)).map(({ name, packed }) => [name, packed]));
}

function printSummary(summary: StateSummary): string {
	return `${JSON.stringify(withVersion(stateSummaryFormat, summary))}\n`;
}

/** Stores as much of a state as fits. Returns the names of the groups that did not. Throws `ExpectedError`. */
export async function keepState({ summary, groups }: ClusterSettings, signal: AbortSignal): Promise<string[]> {
	const packed = await packGroups(groups, maxStateBytes - Buffer.byteLength(printSummary(summary)), signal);
	if (packed.size > 0) {
		const kept = { ...summary, groups: summary.groups.filter(({ name }) => packed.has(name)) };
		await writeState(kept, Buffer.concat([...packed.values()]));
	}
	return groups.map(({ name }) => name).filter(name => !packed.has(name));
}

/** Also deletes the states that are no longer needed. One that cannot be read stays. */
async function writeState(summary: StateSummary, items: Buffer): Promise<void> {
	const related = await listRelatedStates(summary.identity, () => undefined);
	const others = related.filter(each => areSameCluster(each.summary.identity, summary.identity));
	const folder = others[0] ? join(others[0].path, '..') : join(stateFolder(), 'states', nameFolder(summary.identity));
	const time = new Date(summary.takenAt).toISOString().replaceAll(':', '');
	const path = join(folder, `${time}-${randomBytes(3).toString('hex')}`);
	// The summary is last, so that a reader finds no state without its items.
	await writeOwnFile(`${path}.jsonl.gz`, items);
	await writeOwnFile(`${path}.json`, printSummary(summary));
	await writing(folder, async () => {
		await removeUnneeded([{ path, summary }, ...others], summary.takenAt);
		await removeAbandoned(folder);
	});
}

async function removeUnneeded(states: readonly StoredState[], now: number): Promise<void> {
	const sizeOf = async (file: string): Promise<number> => (await stat(file).catch(ignoreMissing))?.size ?? 0;
	const sized = await Promise.all(
		states.map(async state => ({
			...state,
			bytes: (await sizeOf(`${state.path}.json`)) + (await sizeOf(`${state.path}.jsonl.gz`)),
		})),
	);
	const kept = chooseKeptStates(sized, now);
	for (const { path } of sized.filter(state => !kept.includes(state))) {
		await rm(`${path}.json`, { force: true });
		await rm(`${path}.jsonl.gz`, { force: true });
	}
}

async function removeAbandoned(folder: string): Promise<void> {
	const names = await readdir(folder);
	const lone = names.filter(name => name.endsWith('.jsonl.gz') && !names.includes(name.replace(/l\.gz$/, '')));
	for (const file of lone.map(name => join(folder, name))) {
		const { mtimeMs = Infinity } = (await stat(file).catch(ignoreMissing)) ?? {};
		if (Date.now() - mtimeMs > abandonedMs) {
			await rm(file, { force: true });
		}
	}
}
