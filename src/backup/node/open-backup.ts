import { pathToFileURL } from 'node:url';
import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { finish } from '../../base/node/yielding.ts';
import { registryPrefixOf } from '../stored-cluster.ts';
import { RevisionTimes } from '../revision-times.ts';
import { keptHistory, type KeptHistory } from '../../storage/format/kept-history.ts';
import { decryptWith } from './decrypt-values.ts';
import { Target, type FileDamage } from '../../storage/inspect/target.ts';
import { openEtcdPath } from '../../storage/node/open-packed.ts';

/** The objects of a Kubernetes cluster in a snapshot, a database or a data directory of etcd, or in the `state.db` of K3s. */
export interface OpenBackup {
	readonly path: string;
	readonly url: URL;
	readonly history: KeptHistory;
	/** The `--etcd-prefix` of its API server, with a slash at the end. */
	readonly root: string;
	readonly times: RevisionTimes;
	/** Damaged parts, whose objects are missing. */
	readonly damages: readonly FileDamage[];
	/** Why it can be old or inconsistent, as sentences. */
	readonly notes: readonly string[];
	close(): void;
}

export interface BackupOptions {
	/** File with an EncryptionConfiguration, to decrypt values in memory. */
	readonly encryptionProviderConfig?: string;
}

/** Reads the keys. Nothing is locked or changed. Throws `ExpectedError` if no API server used this etcd. */
export async function openBackup(
	path: string,
	signal: AbortSignal,
	{ encryptionProviderConfig: config }: BackupOptions = {},
): Promise<OpenBackup> {
	const decrypt = config === undefined ? undefined : await decryptWith(config);
	const opened = await openEtcdPath(path, signal);
	try {
		const backup = await readBackup(path, new Target(opened.path), decrypt, signal);
		const close = (): void => {
			backup.close();
			opened[Symbol.dispose]();
		};
		return { ...backup, close };
	} catch (error) {
		opened[Symbol.dispose]();
		throw error;
	}
}

async function readBackup(
	path: string,
	target: Target,
	decrypt: Parameters<typeof keptHistory>[2],
	signal: AbortSignal,
): Promise<OpenBackup> {
	try {
		const wal = target.files.wal.length > 0 ? target.wal() : [];
		const history = await target.readKeys(store => finish(keptHistory(store, wal, decrypt), signal), signal);
		const root = registryPrefixOf(history);
		if (root === undefined) {
			assertUndamaged({ path, damages: target.damages });
			throw new ExpectedError(t('{0} contains no Kubernetes objects.', target.databasePath));
		}
		const times = new RevisionTimes(history, root);
		const { damages, isMixed } = target;
		const mixed = isMixed ? [t('{0} was compacted while it was read. Objects can be missing or outdated.', path)] : [];
		const notes = [...target.notes, ...mixed];
		return { path, url: pathToFileURL(path), history, root, times, damages, notes, close: () => target.close() };
	} catch (error) {
		target.close();
		throw error;
	}
}

/** For results that would be wrong if objects were missing. */
export function assertUndamaged({ path, damages: [damage] }: Pick<OpenBackup, 'path' | 'damages'>): void {
	if (damage) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t(
					'{0} is damaged, so objects may be missing: {1} Run `quorum inspect {2}`.',
					damage.file,
					damage.message,
					localCommand([path]),
				),
				editor: t('{0} is damaged, so objects may be missing: {1}', damage.file, damage.message),
			}),
			{ next: 'open-database' },
		);
	}
}

/** Closes the backup after `work`. */
export async function withBackup<T>(
	path: string,
	signal: AbortSignal,
	work: (backup: OpenBackup) => Promise<T>,
	options?: BackupOptions,
): Promise<T> {
	const backup = await openBackup(path, signal, options);
	try {
		return await work(backup);
	} finally {
		backup.close();
	}
}

/** `1234` is a revision, anything else a time: `2026-12-17T15:18:30Z`. The newest revision if undefined. */
export function resolveRevision({ history, times }: OpenBackup, at: string | undefined): number {
	const { oldest, newest } = history;
	const isRevision = at !== undefined && /^\d+$/.test(at);
	const time = at === undefined || isRevision ? undefined : Date.parse(at);
	if (Number.isNaN(time)) {
		throw new ExpectedError(t('"{0}" is neither a revision nor a time such as 2026-12-17T15:18:30Z.', at ?? ''));
	}
	const revision = time !== undefined ? times.revisionAt(time) : isRevision ? Number(at) : newest;
	if (revision === undefined || revision < oldest || revision > newest) {
		const [from = '', to = ''] = [oldest, newest].map(each => {
			const time = times.timeOf(each);
			return time === undefined ? t('unknown') : new Date(time).toISOString();
		});
		throw new ExpectedError(
			t('The backup contains the revisions {0} ({1}) to {2} ({3}), not {4}.', oldest, from, newest, to, at ?? newest),
		);
	}
	return revision;
}
