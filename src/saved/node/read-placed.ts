import { formatBytes, MiB } from '../../base/bytes.ts';
import { textOfFile } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { storedPathOf } from '../../base/node/archive/unpacked-files.ts';
import { readHead, readText } from '../../base/node/read-file.ts';
import { finish } from '../../base/node/yielding.ts';
import { isText, packingOf } from '../../base/packed-form.ts';
import { isLog } from '../../logs/is-log.ts';
import { parseLogLine } from '../../logs/log-line.ts';
import { isLogName } from '../../logs/log-source.ts';
import { readDeath } from '../../logs/process-death.ts';
import { programOfLines } from '../../logs/programs.ts';
import type { Place } from '../layouts/place-files.ts';
import { resourceAt } from '../layouts/place-resource.ts';
import { parseStamp } from '../layouts/stamp.ts';
import { describeUnread, isEmpty, looksLikeObjects, readingObjects } from '../objects/read-objects.ts';
import { hasClusterData, readLines } from '../read-lines.ts';
import type { LogOwner, Saved, SavedText } from '../saved.ts';
import { findContainerLogs } from '../text/container-logs.ts';
import { reportsFailure } from '../text/troubles.ts';
import { HeldLines, maxLines } from './held-lines.ts';
import type { ListedFile, Reading } from './list-files.ts';

export interface PlacedReading extends Reading {
	/** Also parse the kinds that no check reads, to show them. */
	readonly allKinds: boolean;
	lines(file: string, signal: AbortSignal): AsyncIterable<readonly string[]>;
}

/** A longer text is held in memory only if this much of it shows more than a log. */
const sampleCharacters = 2 * MiB;
/** Of a text in a folder, these many lines at each end show whether it has an error. */
const endLines = 200;
/** A string of Node.js has at most 512 MiB. */
export const maxCharacters = 256 * MiB;

/** Sends a file to its reader. Logs, outputs and files of machines are not read yet. */
export async function readPlaced(file: ListedFile, reading: PlacedReading): Promise<Partial<Saved>> {
	const { path, place } = file;
	const { node, command } = place;
	switch (place.role) {
		case 'log':
		case 'copy':
			return asLog(file, reading);
		case 'containers': {
			const logs = await findContainerLogs(lazily(path, reading), reading.signal);
			return logs.length > 0 ? { logs } : asLog(file, reading);
		}
		case 'output':
			return { outputs: [{ ...lazily(path, reading), node, command }] };
		case 'file':
			return { files: [{ ...lazily(path, reading), node, path: `/${place.rest}` }] };
		case 'list':
		case 'member':
		case 'objects':
			return readPlacedObjects(file, reading);
		case 'text':
			return readFound(file, reading);
		case 'time':
			return { collectedAt: parseStamp(firstLineOf(path)) };
		case 'hostname':
		case 'skip':
			return {};
	}
}

export function firstLineOf(path: string): string {
	return textOfFile(headOf(path)).split('\n', 1).join('').trim();
}

export function headOf(path: string): Uint8Array {
	return readHead(storedPathOf(path)) ?? new Uint8Array();
}

/** By its path, its name or its first lines. */
export function isLogFile({ path, place: { role } }: ListedFile): boolean {
	if (role === 'log' || role === 'copy' || isLogName(path) || /[/\\_.-]logs?(?:[_.-][^/\\]{1,250})?\.txt$/.test(path)) {
		return true;
	}
	const head = headOf(path);
	const lines = isText(head) ? textOfFile(head).split('\n', 5) : [];
	return lines.some(line => parseLogLine(line) !== undefined);
}

function lazily(file: string, reading: PlacedReading): SavedText {
	return { origin: { file, line: 1 }, lines: signal => reading.lines(file, signal) };
}

function asLog({ path, place }: ListedFile, reading: PlacedReading): Partial<Saved> {
	return { logs: [{ ...lazily(path, reading), owner: ownerAt(place) }] };
}

function ownerAt({ node, unit, namespace, pod, container, previous }: Place): LogOwner {
	const names = Object.entries({ node, unit, namespace, pod, container }).filter(([, value]) => value !== undefined);
	return { ...Object.fromEntries(names), ...(previous !== undefined && { isPrevious: true }) };
}

const emptyList = /^(?:\[\]|null)\s{0,9}(?![^])|\bitems"?: ?(?:\[\]|null)/;

async function readPlacedObjects({ path, place }: ListedFile, reading: PlacedReading): Promise<Partial<Saved>> {
	const { role, namespace, node } = place;
	const { group, plural, kind, apiVersion } = resourceAt(place);
	if (plural === 'secrets') {
		return {};
	}
	const { signal, onRead } = reading;
	const text = await readText(storedPathOf(path), { maxBytes: maxCharacters, signal });
	onRead?.(text.length);
	const hint = { kind, apiVersion, namespace, node, isComplete: role === 'list' };
	const origin = { file: path, line: 1 };
	const read = await finish(readingObjects(text, origin, hint), signal);
	if (isEmpty(read) && place.resource !== undefined && !emptyList.test(text)) {
		return { skipped: [describeUnread(origin)] };
	}
	return role === 'member' && kind !== undefined ? { ...read, listings: [{ group, kind, namespace }] } : read;
}

/** A transcript can show a log, too, and the output of `minikube logs` begins with one. */
function isOnlyLog(head: string, file: string): boolean {
	if (/^(?:\* )?==> (?:Audit|Last Start) <==/m.test(head)) {
		return false;
	}
	const mayShowState = /[$#>%➜] {1,2}(?:sudo )?(?:kubectl|oc|k|systemctl|crictl|docker) |^NAME(?:SPACE)? {2}/m.test(
		head,
	);
	return isLog(head) && !(mayShowState && hasClusterData(readLines(head.split(/\r?\n/), { file, line: 1 }, {})));
}

/** In a folder, a text that is neither a log nor output of a known command says nothing about the cluster. */
async function readFound(file: ListedFile, reading: PlacedReading): Promise<Partial<Saved>> {
	const { path } = file;
	const head = headOf(path);
	const isCompressed = packingOf(head) !== undefined;
	if (isCompressed ? isLogName(path) : isOnlyLog(textOfFile(head), path)) {
		return asLog(file, reading);
	}
	if (head.length === 0 || !(isCompressed ? /\.(?:txt|json|ya?ml|out)\.\w+$/.test(path) : isText(head))) {
		return {};
	}
	using held = new HeldLines(reading.lines(path, reading.signal));
	const read = await readHeld(file, held, reading);
	const logs = read.logs?.filter(({ owner }) => owner.pod !== undefined || owner.unit !== undefined) ?? [];
	if (hasClusterData(read) || logs.length > 0 || (!file.place.layout && isPastedError(path, held.lines))) {
		return read;
	}
	return { ...(isLogFile(file) ? asLog(file, reading) : {}), skipped: read.skipped ?? [] };
}

/** People save the output of a command under any name. Documents and scripts can quote an error, too. */
function isPastedError(path: string, lines: readonly string[]): boolean {
	const ends = lines.length > 2 * endLines ? [...lines.slice(0, endLines), ...lines.slice(-endLines)] : lines;
	const isOfProgram = (line: string): boolean =>
		parseLogLine(line) !== undefined || reportsFailure(line) || readDeath(line) !== undefined;
	return /\.(?:txt|out|err)$/.test(path) && (programOfLines(ends) !== undefined || ends.some(isOfProgram));
}

/** Reads a text of any kind. A long log is left as a stream. */
export async function readHeld(file: ListedFile, held: HeldLines, reading: PlacedReading): Promise<Partial<Saved>> {
	const { path, place } = file;
	const { node, command } = place;
	const read = (): Partial<Saved> =>
		readLines(held.lines, { file: path, line: 1 }, { ...(node && { node }), ...(command && { command }) });
	if (await held.holdUpTo(sampleCharacters)) {
		return read();
	}
	const isMore = looksLikeObjects(held.lines.slice(0, 200).join('\n')) || hasClusterData(read());
	if (!isMore) {
		return asLog(file, reading);
	}
	return (await held.holdUpTo(maxCharacters)) ? read() : whyNotHeld(path, held);
}

function whyNotHeld(path: string, { failure, lines }: HeldLines): Partial<Saved> {
	const limit =
		lines.length > maxLines ? t('more than {0} lines', maxLines) : t('larger than {0}', formatBytes(maxCharacters));
	const tooLarge = t('Cannot read file {0}: {1}', path, limit);
	return { skipped: [failure?.message ?? tooLarge] };
}
