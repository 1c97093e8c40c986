import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { writeOwnFile } from '../../base/node/write-file.ts';
import { plain } from '../../base/plain.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { walFolderOf, type HostData, type MemberFolders } from '../data-directory.ts';
import { runScript } from './ask-host.ts';
import { lookAtData } from './collect.ts';
import type { HostShell } from './shell.ts';

/** A running etcd truncates and deletes files. */
const attempts = 3;

/** Reading a large database takes minutes. */
const readMs = 30 * 60_000;

/** SHA-256 of each copy, by the path of the file on the host. */
export type CopySums = ReadonlyMap<string, string>;

/**
 * Copies a member's files to a local folder that only this user can read. Throws unless every file arrived with its size. The
 * database is copied before the log: etcd writes an entry to the log before the database, so the copied log contains all entries.
 * `isWanted` chooses among the files other than the database.
 */
export async function copyMember(
	shell: HostShell,
	folders: MemberFolders,
	files: HostData['files'],
	into: string,
	onFile: (path: string) => void,
	isWanted: (path: string) => boolean = () => true,
): Promise<CopySums> {
	for (let attempt = 1; ; attempt++) {
		const sums = new Map<string, string>();
		const copy = async ({ path }: HostData['files'][number]) => {
			onFile(path);
			const source = path.startsWith('wal/')
				? `${walFolderOf(folders)}/${path.slice(4)}`
				: `${folders.dataDir}/member/${path}`;
			sums.set(source, await copyFile(shell, source, join(into, 'member', path)));
		};
		try {
			for (const file of files.filter(isDatabase)) {
				await copy(file);
			}
			const now = await lookAtData(shell, folders, []);
			if (now.problem !== undefined) {
				throw new IncompleteCopy(now.problem);
			}
			for (const file of now.files.filter(each => !isDatabase(each) && isWanted(each.path))) {
				await copy(file);
			}
			return sums;
		} catch (error) {
			// A part of the files would look like a damaged member.
			await rm(join(into, 'member'), { recursive: true, force: true });
			if (!(error instanceof IncompleteCopy) || attempt === attempts) {
				throw error;
			}
		}
	}
}

/** Whether the files on the host have the same bytes as their copies. */
export async function isExactCopy(shell: HostShell, sums: CopySums): Promise<boolean> {
	const script = 'for f in "$@"; do sha256sum <"$f" | cut -d " " -f 1; done';
	return (await runScript(shell, script, [...sums.keys()], readMs)).trim() === [...sums.values()].join('\n');
}

class IncompleteCopy extends ExpectedError {}

/** Reports the size first and sends that many bytes, because a running etcd extends its files. */
const sendScript = 'n=$(stat -L -c %s "$1") && echo "$n" >&2 && head -c "$n" "$1"';

/** Returns the SHA-256 of the copy. */
export async function copyFile(shell: HostShell, source: string, target: string): Promise<string> {
	const hash = createHash('sha256');
	let bytes = 0;
	async function* counting(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
		for await (const chunk of chunks) {
			hash.update(chunk);
			bytes += chunk.length;
			yield chunk;
		}
	}
	await writeOwnFile(target, async file => {
		const { code, stderr } = await shell.run(['sh', '-c', sendScript, 'sh', source], {
			into: output => file.writeFile(counting(output)),
		});
		const lines = stderr.trim().split('\n');
		if (code !== 0) {
			throw new IncompleteCopy(t('Cannot read file {0}: {1}', source, wholeMessage(lines.at(-1) ?? '')));
		}
		if (lines[0] !== String(bytes)) {
			throw new IncompleteCopy(
				t('The copy of {0} has {1} bytes instead of {2}.', source, bytes, plain(lines[0] ?? '', 20)),
			);
		}
	});
	return hash.digest('hex');
}

function isDatabase({ path }: HostData['files'][number]): boolean {
	return path === 'snap/db';
}
