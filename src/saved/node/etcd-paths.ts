import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { isEmpty, isLogName } from '../../logs/log-source.ts';
import { onlyCandidate } from '../../storage/node/open-packed.ts';
import { isTextFile, type Listed } from './list-files.ts';
import type { OpenSaved } from './open-saved.ts';

/**
 * The data directories, databases and snapshots among the paths. One in which nothing was found is among them, so that the
 * reader of etcd's files says why. Throws `ExpectedError` if the listing shows that already.
 */
export function listEtcdPaths(open: OpenSaved): string[] {
	const { listed, layout, saved, showsCluster } = open;
	const read = new Set([...saved.logs, ...saved.wholeTexts].map(({ origin }) => origin.file));
	const all = listed.flatMap(each => {
		const hasTexts = showsCluster || each.texts.some(({ path }) => read.has(path));
		// A bundle can have a database by the way.
		return each.form === 'text' || (layout && each.form !== 'other') ? [] : pathsIn(each, hasTexts);
	});
	// A container that has just started has an empty log.
	const paths = [...new Set(all)].filter(path => !(isLogName(path) && isEmpty(path)));
	if (paths.length + read.size === 0 && all.length > 0 && !showsCluster) {
		throw new ExpectedError(t('{0} is empty.', all.join(', ')));
	}
	return paths.filter(path => !isTextFile(path));
}

function pathsIn(listed: Listed, hasTexts: boolean): readonly string[] {
	const { path, form, etcdFiles, texts } = listed;
	const lost = [...listed.lost, ...listed.links];
	if (form === 'archive') {
		return pathsInArchive(listed, hasTexts);
	}
	if (form === 'other' || etcdFiles.length > 0) {
		return [path];
	}
	if (hasTexts) {
		return [];
	}
	const empty = texts.map(each => each.path).filter(isLogName);
	if (empty.length === 0 && lost.length > 0) {
		throw new ExpectedError(lost.slice(0, 5).join('\n'));
	}
	return empty.length > 0 ? empty : [path];
}

function pathsInArchive({ path, texts, etcdFiles, skipped }: Listed, hasTexts: boolean): readonly string[] {
	const candidate = onlyCandidate(path, etcdFiles);
	const all = texts.map(each => each.path);
	if (candidate === undefined && !hasTexts) {
		const reasons = skipped.slice(0, 5).map(({ message }) => message);
		const isRefused = skipped.some(({ link }) => link === undefined);
		const head = isRefused ? [] : [t('{0} contains no etcd files and no logs.', path)];
		const names = all.length > 0 ? [t('To read one of its files, name it: {0}', shellCommand(all.slice(0, 20)))] : [];
		throw new ExpectedError([...head, ...reasons, ...names].join('\n'));
	}
	return candidate === undefined ? [] : [candidate];
}
