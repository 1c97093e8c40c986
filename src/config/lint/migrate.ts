import { t } from '../../base/localize.ts';
import { defaultSettings } from '../../engine/check.ts';
import { isWhole, targetsOf } from '../analysis/config-check.ts';
import { configDocumentsOf, parseFile, type ParsedFile, type SourceFile } from '../parse/index.ts';
import { migrationOf, newestApi, type Migration } from '../schema/kubeadm-migration.ts';
import { kubeadmApis } from '../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../schema/targets.ts';
import { addedErrors, addedErrorsInWords, changeOf, nearestFiles, type ChangeContext } from './added-errors.ts';
import { findLine, guardedEdits } from './fix-guard.ts';
import { whyApiUnread } from './unread-api.ts';

/** Target version of a migration. */
export const newestKubeadmApi = 'kubeadm.k8s.io/v1beta4';

/** A file with its kubeadm documents in the newest API version that their Kubernetes version supports. */
export interface Migrated {
	readonly text: string;
	/** The API version that was written. */
	readonly to: string;
	/** What must change before the rest can be migrated to the newest API version. */
	readonly refusals: readonly string[];
	/** Set if a document stays older than its Kubernetes version allows, or that version is not known. */
	readonly isRefused?: true;
}

/** Migrates each file with the others as its context. */
export function migrateFiles(
	sources: readonly SourceFile[],
	context: ChangeContext,
): (Migrated & { readonly source: SourceFile })[] {
	const files = sources.map(source => parseFile(source));
	return files.map(file => {
		const others = migrationOf(file.configs, newestKubeadmApi) ? nearestFiles(file, files) : [];
		return { source: file.source, ...migrateFile(file.source, { ...context, others }) };
	});
}

/** Returns the same text if there is nothing to migrate. A bundle is migrated completely or not at all. */
export function migrateFile(
	source: SourceFile,
	context: ChangeContext = { settings: defaultSettings, targets: {} },
): Migrated {
	let file = parseFile(source);
	let written = newestKubeadmApi;
	const refusals: string[] = [];
	const limits: string[] = [];
	const documents = configDocumentsOf({ files: [file, ...(context.others ?? [])] });
	const targets = targetsOf(file.configs[0], documents, context.targets);
	for (const id of new Set(file.configs.map(({ bundle }) => bundle))) {
		const bundle = file.configs.filter(config => config.bundle === id);
		const { major, minor } = kubernetesOf(bundle, targets).version;
		const to = major === 1 ? (newestApi(minor) ?? '') : newestKubeadmApi;
		const migration = migrationOf(bundle, to);
		const result = migration && migrate(file, migration, context);
		if (typeof result === 'string') {
			refusals.push(result);
		} else if (result) {
			[file, written] = [result, to];
		}
		if (
			to !== newestKubeadmApi &&
			migrationOf(
				file.configs.filter(config => config.bundle === id),
				newestKubeadmApi,
			)
		) {
			limits.push(
				t(
					'kubeadm {0} cannot read {1}. Migrate when you upgrade: first set the Kubernetes version to {2} or later.',
					`1.${minor}`,
					newestKubeadmApi,
					`1.${kubeadmApis[newestKubeadmApi]?.since}`,
				),
			);
		}
	}
	const unread = whyApiUnread(file);
	if (unread !== undefined && refusals.length === 0) {
		refusals.push(unread);
	}
	const all = [...new Set([...refusals, ...limits])];
	return { text: file.source.text, to: written, refusals: all, ...(refusals.length > 0 && { isRefused: true }) };
}

/** The migrated file, or the reason against it. */
function migrate(file: ParsedFile, migration: Migration, context: ChangeContext): ParsedFile | string {
	if ('refusal' in migration) {
		const { document, path } = migration.site;
		return t('Line {0}: {1}', findLine(document.id, path, file), migration.refusal);
	}
	const guarded = guardedEdits({ title: '', edits: migration.edits }, file, context);
	if (guarded && 'refusal' in guarded) {
		return guarded.refusal;
	}
	// An example in a manual can show only a part of a file.
	const isExample = file.embedded && file.configs.some(document => !document.isPart && !isWhole(document));
	if (!guarded || isExample) {
		return t('This file cannot be migrated without losing content.');
	}
	const change = changeOf(file, guarded.edits);
	const errors = addedErrors([change], context);
	return errors.length > 0 ? addedErrorsInWords(errors) : change.after;
}
