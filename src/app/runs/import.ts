import { mergeFound } from '../../etcd/import/merge.ts';
import { beginsLikeOutput, readForeign } from '../../etcd/import/read.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { ComponentSpec } from '../../model/facts.ts';
import type { Collected } from '../../engine/collect.ts';
import { withoutSecrets } from '../../engine/redact.ts';
import { t } from '../../base/localize.ts';
import type { DiagnoseOptions } from '../diagnosis.ts';
import { judgeRun } from '../judge-at-once.ts';
import { foreignFilesAt, type ForeignFile } from './foreign-files.ts';
import type { ReadRun } from './replay.ts';
import { withSkipped } from '../../engine/report.ts';

export interface ImportedFacts {
	readonly collected: Collected;
	readonly takenAt: number;
	readonly skipVerify: boolean;
	/** What was imported. */
	readonly notes: readonly string[];
	/** Why files were not read. */
	readonly skipped: readonly string[];
}

/** Judges reports of etcd-diagnosis and output of etcdctl. */
export function importForeign(
	files: readonly ForeignFile[],
	options: Pick<DiagnoseOptions, 'settings' | 'only'>,
	manifests: readonly ComponentSpec[] = [],
): ReadRun {
	const { collected, takenAt, skipVerify, notes, skipped } = importFacts(files, manifests);
	const run = judgeRun(collected, { name: '', skipVerify, notes, isSaved: true }, options, takenAt);
	return { ...run, report: withSkipped(run.report, skipped), skipVerify };
}

/** Their facts, without secrets. Throws `ExpectedError` if there are none. */
export function importFacts(files: readonly ForeignFile[], manifests: readonly ComponentSpec[] = []): ImportedFacts {
	const skipped: string[] = [];
	const read = files.flatMap(file => foundIn(file, skipped).map(found => ({ file, found })));
	if (read.length === 0) {
		throw new ExpectedError(skipped.join('\n') || t('The files contain no output of etcdctl or etcd-diagnosis.'));
	}
	const found = read.map(each => each.found);
	const takenAt = Math.max(...read.map(({ file }) => file.writtenAt));
	const { facts, gaps } = mergeFound(found, takenAt);
	const skipVerify = found.some(each => each.skipVerify);
	const collected = withoutSecrets({ facts: { ...facts, manifests }, gaps });
	const notes = [
		...read.map(({ file, found: { kind } }) => t('Imported {0} ({1}).', file.path, kind)),
		t('The files have no timestamp inside, so the report uses their modification time.'),
	];
	return { collected, takenAt, skipVerify, notes, skipped };
}

/** A file that was found can look like output of etcdctl and be something else. */
function foundIn({ text, path, isFound }: ForeignFile, skipped: string[]) {
	try {
		return readForeign(text, path);
	} catch (error) {
		if (isFound && error instanceof ExpectedError) {
			skipped.push(...(beginsLikeOutput(text) && !isWholeJson(text) ? [error.message] : []));
			return [];
		}
		throw error;
	}
}

function isWholeJson(text: string): boolean {
	try {
		JSON.parse(text);
		return true;
	} catch {
		return false;
	}
}

export async function importFiles(
	paths: readonly string[],
	options: Pick<DiagnoseOptions, 'settings' | 'only'>,
	manifests: readonly ComponentSpec[] = [],
): Promise<ReadRun> {
	const found = await Promise.all(paths.map(path => foreignFilesAt(path)));
	const run = importForeign(
		found.flatMap(({ files }) => files),
		options,
		manifests,
	);
	return {
		...run,
		report: withSkipped(
			run.report,
			found.flatMap(({ skipped }) => skipped),
		),
	};
}
