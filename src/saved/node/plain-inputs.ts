import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { onlyCandidate } from '../../storage/node/open-packed.ts';
import { blankEnded } from '../saved.ts';
import type { Listed, ListedFile } from './list-files.ts';
import type { OpenSaved } from './open-saved.ts';
import { isLogFile } from './read-placed.ts';

/** Logs, data directories and snapshots, after each folder of logs and each archive was replaced with its content. */
export interface Inputs {
	/** As the user named them. */
	readonly given: readonly string[];
	readonly paths: readonly string[];
	/** Why files that could change the result were not read. */
	readonly skipped: readonly string[];
	lines(path: string, signal: AbortSignal): AsyncIterable<readonly string[]>;
	/** `NAMESPACE/NAME`, if the path of a log names its pod. */
	podOf(path: string): string | undefined;
}

/** The logs, data directories and snapshots in saved output that shows no cluster. */
export function plainInputsOf(open: OpenSaved): Inputs {
	const { listed, lines, saved } = open;
	const places = new Map(listed.flatMap(({ texts }) => texts.map(({ path, place }) => [path, place] as const)));
	return {
		given: listed.map(({ path }) => path),
		paths: [...new Set([...listed.flatMap(pathsIn), ...(namesEtcdFiles(open) ? [] : listAnswers(open))])],
		skipped: saved.skipped,
		async *lines(file, signal) {
			const blank = blankEnded(saved, file);
			for await (const batch of lines(file, signal)) {
				yield saved.ended.length > 0 ? batch.map(blank) : batch;
			}
		},
		podOf(path) {
			const { namespace, pod } = places.get(path) ?? {};
			return pod && `${namespace}/${pod}`;
		},
	};
}

/** The files with output of etcdctl. Without a command, only its form has made a text an output. */
function listAnswers({ saved }: OpenSaved): string[] {
	return saved.outputs
		.filter(({ command = 'etcdctl' }) => command.includes('etcdctl'))
		.map(({ origin }) => origin.file);
}

/** Whether the answer is about a database, or about a path that cannot be read. A bundle can have a database by the way. */
export function namesEtcdFiles({ listed, layout }: OpenSaved): boolean {
	return listed.some(({ form, etcdFiles }) => form === 'other' || (!layout && etcdFiles.length > 0));
}

/** Whether each path has a text that can be judged without a cluster. */
export function hasPlainInputs({ listed, layout, recording }: OpenSaved): boolean {
	return !layout && !recording && listed.every(each => each.form === 'text' || findPlainTexts(each).length > 0);
}

/** The logs, or a transcript that is alone in its folder. */
function findPlainTexts({ texts }: Listed): readonly ListedFile[] {
	return texts.filter(file => isLogFile(file) || (texts.length === 1 && /\.(?:txt|md|out)$/.test(file.path)));
}

function pathsIn(listed: Listed): readonly string[] {
	const { path, form, etcdFiles } = listed;
	const lost = [...listed.lost, ...listed.links];
	if (form === 'archive') {
		return pathsInArchive(listed);
	}
	const logs = form === 'folder' && etcdFiles.length === 0 ? findPlainTexts(listed) : [];
	if (logs.length + etcdFiles.length === 0 && lost.length > 0) {
		throw new ExpectedError(lost.slice(0, 5).join('\n'));
	}
	return logs.length > 0 ? logs.map(each => each.path) : [path];
}

function pathsInArchive({ path, texts, etcdFiles, skipped }: Listed): readonly string[] {
	const candidate = onlyCandidate(path, etcdFiles);
	const found = [...(candidate === undefined ? [] : [candidate]), ...texts.filter(isLogFile).map(each => each.path)];
	const all = texts.map(each => each.path);
	if (found.length === 0 && all.length !== 1) {
		const reasons = skipped.slice(0, 5).map(({ message }) => message);
		const isRefused = skipped.some(({ link }) => link === undefined);
		const head = isRefused ? [] : [t('{0} contains no etcd files and no logs.', path)];
		const names = all.length > 0 ? [t('To read one of its files, name it: {0}', shellCommand(all.slice(0, 20)))] : [];
		throw new ExpectedError([...head, ...reasons, ...names].join('\n'));
	}
	return found.length > 0 ? found : all;
}
