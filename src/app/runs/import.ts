import { mergeFound } from '../../etcd/import/merge.ts';
import { readForeign } from '../../etcd/import/read.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { ComponentSpec } from '../../model/facts.ts';
import { withoutSecrets } from '../../engine/redact.ts';
import { t } from '../../base/localize.ts';
import { judgeRun, type DiagnoseOptions } from '../diagnose.ts';
import { foreignFilesAt, type ForeignFile } from './foreign-files.ts';
import type { ReadRun } from './replay.ts';

/** Judges reports of etcd-diagnosis and output of etcdctl. */
export function importForeign(
	files: readonly ForeignFile[],
	options: Pick<DiagnoseOptions, 'settings' | 'only'>,
	manifests: readonly ComponentSpec[] = [],
): ReadRun {
	const read = files.flatMap(file => foundIn(file).map(found => ({ file, found })));
	if (read.length === 0) {
		throw new ExpectedError(t('The files contain no output of etcdctl or etcd-diagnosis.'));
	}
	const found = read.map(each => each.found);
	const takenAt = Math.max(...read.map(({ file }) => file.writtenAt));
	const { facts, gaps } = mergeFound(found, takenAt);
	const skipVerify = found.some(each => each.skipVerify);
	const collected = withoutSecrets({ facts: { ...facts, manifests }, gaps });
	const { report } = judgeRun(collected, { name: '', skipVerify }, options, takenAt);
	const notes = [
		...report.notes,
		...read.map(({ file, found: { kind } }) => t('Imported {0} ({1}).', file.path, kind)),
		t('The report uses the modification time of the files because they do not contain the collection time.'),
	];
	return { collected, report: { ...report, notes }, skipVerify };
}

/** A file that was found can look like output of etcdctl and be something else. */
function foundIn({ text, path, isFound }: ForeignFile) {
	try {
		return readForeign(text, path);
	} catch (error) {
		if (isFound && error instanceof ExpectedError) {
			return [];
		}
		throw error;
	}
}

export async function importFiles(
	paths: readonly string[],
	options: Pick<DiagnoseOptions, 'settings' | 'only'>,
	manifests: readonly ComponentSpec[] = [],
): Promise<ReadRun> {
	return importForeign((await Promise.all(paths.map(foreignFilesAt))).flat(), options, manifests);
}
