import { t } from '../../base/localize.ts';
import { defaultSettings } from '../../engine/check.ts';
import { isWhole, targetsOf } from '../analysis/config-check.ts';
import { configDocumentsOf, editsOf, parseFile, type ParsedFile, type SourceFile } from '../parse/index.ts';
import { migrationOf, newestApi, type Migration } from '../schema/kubeadm-migration.ts';
import { kubeadmApis } from '../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../schema/targets.ts';
import { addedErrors, addedErrorsInWords, changeOf, nearestFiles, type ChangeContext } from './added-errors.ts';

/** Target version of a migration. */
export const newestKubeadmApi = 'kubeadm.k8s.io/v1beta4';

/** A file with its kubeadm documents in the newest API version that their Kubernetes version supports. */
export interface Migrated {
	readonly text: string;
	/** The API version that was written. */
	readonly to: string;
	/** What must change before the rest can be migrated to the newest API version. */
	readonly refusals: readonly string[];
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
			refusals.push(
				t(
					'kubeadm {0} cannot read {1}. Migrate when you upgrade: first set the Kubernetes version to {2} or later.',
					`1.${minor}`,
					newestKubeadmApi,
					`1.${kubeadmApis[newestKubeadmApi]?.since}`,
				),
			);
		}
	}
	return { text: file.source.text, to: written, refusals };
}

/** The migrated file, or the reason against it. */
function migrate(file: ParsedFile, migration: Migration, context: ChangeContext): ParsedFile | string {
	if ('refusal' in migration) {
		return migration.refusal;
	}
	// The lines that are not in the document would keep the old format.
	const isIncomplete = file.configs.some(document => document.withBranches ?? (file.embedded && !isWhole(document)));
	const edits = isIncomplete ? undefined : editsOf({ title: '', edits: migration.edits }, file);
	if (!edits) {
		return t('This file cannot be migrated without losing content.');
	}
	const change = changeOf(file, edits);
	const errors = addedErrors([change], context);
	return errors.length > 0 ? addedErrorsInWords(errors) : change.after;
}
