import { basename, join } from 'node:path';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { UnpackedFiles } from '../../base/node/archive/unpacked-files.ts';
import { isLogName, logsBelow, unpackLogs, type UnpackedLogs } from '../../logs/log-source.ts';
import { isOfEtcd, mayBeOfEtcd, onlyCandidate } from '../node/open-packed.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';

/** The logs, data directories and snapshots at some paths. They can be read until this is disposed. */
export interface Inputs extends Disposable {
	readonly paths: readonly string[];
	/** Why files that could change the result were not read. */
	readonly skipped: readonly string[];
}

/** Replaces each folder of logs and each archive with what it contains. */
export async function openInputs(
	given: readonly string[],
	signal: AbortSignal,
	onRead?: (bytes: number) => void,
): Promise<Inputs> {
	const open: UnpackedFiles[] = [];
	const paths: string[] = [];
	const skipped: string[] = [];
	const close = (): void => open.forEach(each => each[Symbol.dispose]());
	try {
		for (const path of given) {
			const unpacked = await unpackLogs(path, { signal, onRead }, file => file.name === '' || isOfEtcd(file));
			if (unpacked) {
				open.push(unpacked);
				skipped.push(...skippedIn(unpacked));
				paths.push(...inputsIn(path, unpacked));
			} else {
				const logs = await logsBelow(path, signal);
				paths.push(...(logs.length > 0 ? logs : [path]));
			}
		}
	} catch (error) {
		close();
		throw error;
	}
	return { paths, skipped, [Symbol.dispose]: close };
}

function inputsIn(path: string, { logs, texts, others, skipped }: UnpackedLogs): readonly string[] {
	const candidate = onlyCandidate(path, others);
	const found = [...(candidate === undefined ? [] : [candidate]), ...logs];
	if (found.length === 0 && texts.length !== 1) {
		const reasons = skipped.slice(0, 5).map(({ message }) => message);
		const isRefused = skipped.some(({ link }) => link === undefined);
		const head = isRefused ? [] : [t('{0} contains no etcd files and no logs.', path)];
		const names =
			texts.length > 0 ? [t('To read one of its files, name it: {0}', shellCommand(texts.slice(0, 20)))] : [];
		throw new ExpectedError([...head, ...reasons, ...names].join('\n'));
	}
	return found.length > 0 ? found : texts;
}

/** `/var/log/containers` has links to the logs in `/var/log/pods`. */
function skippedIn({ files, skipped }: UnpackedFiles): string[] {
	const isRead = (link = ''): boolean =>
		basename(link) !== '' && files.some(({ path }) => path.endsWith(join(...link.split('/').slice(-3))));
	return skipped
		.filter(each => (mayBeOfEtcd(each) || isLogName(each.name)) && !isRead(each.link))
		.map(({ message }) => message);
}
