import { yieldToEventLoop } from '../../base/node/yielding.ts';
import { withoutPrefix } from '../../logs/line-prefix.ts';
import { standardInput } from '../../logs/log-name.ts';
import { logLines } from '../../logs/log-source.ts';
import { isK3sData } from '../../storage/node/candidates.ts';
import type { Layout } from '../layouts/layout.ts';
import type { Place } from '../layouts/place-files.ts';
import { isJudged, resourceAt } from '../layouts/place-resource.ts';
import { hasClusterData } from '../read-lines.ts';
import { joinSaved, type Saved } from '../saved.ts';
import { findFailedCall, readFailedCalls, type FailedCall } from './failed-calls.ts';
import { HeldLines } from './held-lines.ts';
import { listFiles, messageOfUnread, type Listed, type ListedFile, type Reading } from './list-files.ts';
import { firstLineOf, maxCharacters, readHeld, readPlaced, type PlacedReading } from './read-placed.ts';

/** Saved output of any kind. Its texts can be read until it is disposed. */
export interface OpenSaved extends Disposable {
	/** The paths as the user named them, separated by commas. */
	readonly path: string;
	readonly saved: Saved;
	/** That of the first bundle. */
	readonly layout: Layout | undefined;
	/** The file that `quorum collect` wrote. It has facts already, so `saved` is empty. */
	readonly recording?: string;
	/** False if it has only logs, configuration or etcd's own files. */
	readonly showsCluster: boolean;
	/** What is at each path. */
	readonly listed: readonly Listed[];
	/** The paths of all texts, as in `Origin.file`. */
	readonly files: ReadonlySet<string>;
	lines(file: string, signal: AbortSignal): AsyncIterable<readonly string[]>;
}

export interface OpenOptions extends Reading {
	/** Also parse the kinds that no check reads, to show them. Secrets in a bundle are never parsed. */
	readonly allKinds?: boolean;
}

/** Opens folders, archives, files and standard input (`-`). Parses objects, and leaves logs unread. Changes nothing. */
export async function openSaved(paths: readonly string[], options: OpenOptions): Promise<OpenSaved> {
	const { signal, onRead = () => undefined, allKinds = false } = options;
	const input = paths.includes(standardInput) ? new HeldLines(logLines(standardInput, signal, onRead)) : undefined;
	const lines: OpenSaved['lines'] = (file, own) =>
		file === standardInput && input ? input.all() : logLines(file, own, onRead);
	const listed: Listed[] = [];
	const close = (): void => [...listed, input].forEach(each => each?.[Symbol.dispose]());
	try {
		const parts: Partial<Saved>[] = [];
		for (const path of paths) {
			listed.push(await listFiles(path, options));
		}
		const texts = listed.flatMap(each => each.texts);
		const layout = texts.find(({ place }) => place.layout)?.place.layout;
		const recording = layout ? undefined : await findRecording(listed, lines, signal);
		// Beside other evidence, it may be read more than once.
		await input?.holdUpTo(paths.length > 1 ? maxCharacters : 0);
		for (const each of recording === undefined ? listed : []) {
			parts.push(await readListed(each, { signal, onRead, allKinds, lines }, input));
		}
		const saved = joinSaved(parts);
		return {
			path: paths.join(', '),
			saved,
			layout,
			...(recording !== undefined && { recording }),
			showsCluster: (layout ?? recording) !== undefined || hasClusterData(saved),
			listed,
			files: new Set(texts.map(({ path }) => path)),
			lines,
			[Symbol.dispose]: close,
		};
	} catch (error) {
		close();
		throw error;
	}
}

/** Only if it is the one text: its facts cannot be joined with others. */
async function findRecording(
	listed: readonly Listed[],
	lines: OpenSaved['lines'],
	signal: AbortSignal,
): Promise<string | undefined> {
	const [only, other] = listed.flatMap(({ texts }) => texts);
	if (!only || other || listed.length > 1 || only.path === standardInput) {
		return undefined;
	}
	using held = new HeldLines(lines(only.path, signal));
	await held.holdUpTo(100);
	return startOfRecording.test(held.lines.slice(0, 5).join('')) ? only.path : undefined;
}

/** As Quorum writes it, or with sorted keys, as after `jq -S`. */
const startOfRecording =
	/^\{\s{0,9}(?:"format": ?\d+,\s{0,9}"quorum":|"connection": ?\{\s{0,19}"name":.{1,999}"skipVerify":)/;

async function readListed(listed: Listed, reading: PlacedReading, input: HeldLines | undefined): Promise<Saved> {
	const { form, texts, etcdFiles } = listed;
	const [first] = texts;
	const isBundle = texts.some(({ place }) => place.layout);
	// Collectors copy links to files that they do not copy.
	const lost = isBundle ? listed.lost : [...listed.lost, ...listed.links];
	const isTranscript = form !== 'folder' || (etcdFiles.length === 0 && /\.(?:txt|md|out)$/.test(first?.path ?? ''));
	if (first && texts.length === 1 && !isBundle && first.place.role === 'text' && isTranscript) {
		using held = first.path === standardInput ? undefined : new HeldLines(reading.lines(first.path, reading.signal));
		const source = held ?? input;
		return joinSaved([{ skipped: lost }, source ? await readHeld(first, source, reading) : {}]);
	}
	const parts: Partial<Saved>[] = [{ skipped: lost }];
	const isDataDirectory = !isBundle && etcdFiles.some(({ path }) => form === 'folder' || isK3sData(path));
	const calls: FailedCall[] = [];
	for (const file of isDataDirectory ? [] : withHostnames(texts).filter(({ place }) => isWanted(place, reading))) {
		try {
			const call = findFailedCall(file);
			calls.push(...(call ? [call] : []));
			parts.push(call ? {} : await readPlaced(file, reading));
		} catch (error) {
			parts.push({ skipped: [messageOfUnread(error)] });
		}
		await yieldToEventLoop(reading.signal);
	}
	const saved = joinSaved(parts);
	return joinSaved([saved, readFailedCalls(calls, saved)]);
}

/** Leaves out the objects and tables of the kinds that no check reads. */
function isWanted(place: Place, { allKinds }: PlacedReading): boolean {
	const isOfKind = place.role !== 'output' && place.resource !== undefined;
	return allKinds || !isOfKind || isJudged(resourceAt(place), place.namespace);
}

/** If the user has chosen only some parts, the journal of a unit can be all that names the machine. */
function findHostname(files: readonly ListedFile[]): string | undefined {
	const named = files.find(({ place }) => place.role === 'hostname');
	const journals = named ? [] : files.filter(({ place }) => place.unit !== undefined);
	return named
		? firstLineOf(named.path)
		: journals.map(({ path }) => withoutPrefix(firstLineOf(path)).host).find(Boolean);
}

/** Gives the files of a bundle of one machine its name. */
function withHostnames(files: readonly ListedFile[]): ListedFile[] {
	const bundles = Map.groupBy(
		files.filter(({ place }) => place.layout?.rows.some(([role]) => role === 'hostname')),
		({ place }) => place.root,
	);
	const nodes = new Map([...bundles].map(([root, own]) => [root, findHostname(own)]));
	return files.map(({ path, place }) => {
		const node = nodes.get(place.root);
		return { path, place: node ? { node, ...place } : place };
	});
}
