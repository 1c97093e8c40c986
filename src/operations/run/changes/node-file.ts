import { isUtf8 } from 'node:buffer';
import type { Run } from '../../../app/diagnosis.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { lookMs, type HostShell } from '../../../host/node/shell.ts';
import { outputOf } from '../../../net/route/command.ts';
import { inOneRun } from '../../../net/route/one-run.ts';
import type { ChangeTarget } from '../../changes/request.ts';
import { sh } from '../../recovery/host-script.ts';
import { logInToNode } from './node-login.ts';

/** As much as a diagnosis reads of a file. */
export const maxFileBytes = 1024 * 1024;

const noFile = 3;

/** Prints the path behind all links, and the content. */
const readScript = `
[ -f "$1" ] || exit ${noFile}
head -c "$2" "$1" >/dev/null && readlink -f "$1" && head -c "$2" "$1" | base64`;

export interface RealFile {
	/** The path behind all links. */
	readonly target: string;
	/** With its secrets, its line ends and its byte order mark. */
	readonly text: string;
}

/** The real text of a file, with its secrets. `host` is the name in the report. Throws `ExpectedError`. */
export function readNodeFile(
	target: ChangeTarget,
	run: Run,
	host: string,
	path: string,
	signal: AbortSignal,
): Promise<string> {
	return inOneRun(async () => {
		const { shell } = await logInToNode(target, run, host, signal);
		return (await readRealFile(shell, host, path)).text;
	});
}

/** Throws `ExpectedError` unless the text can be written back byte for byte. */
export async function readRealFile(shell: HostShell, host: string, path: string): Promise<RealFile> {
	const file = await findRealFile(shell, host, path);
	if (!file) {
		throw new ExpectedError(t('{0} on {1} does not exist, or is not a regular file.', path, host));
	}
	return file;
}

/** `readRealFile`, but undefined if there is no such file. */
export async function findRealFile(shell: HostShell, host: string, path: string): Promise<RealFile | undefined> {
	const ran = path.startsWith('/')
		? await shell.run(sh(readScript, path, String(maxFileBytes + 1)).argv, { timeoutMs: lookMs })
		: undefined;
	if (!ran || ran.code === noFile) {
		return undefined;
	}
	const [target = '', ...lines] = outputOf(host, ran).split('\n');
	const bytes = Buffer.from(lines.join(''), 'base64');
	if (bytes.length > maxFileBytes) {
		throw new ExpectedError(t('{0} on {1} is larger than {2}.', path, host, formatBytes(maxFileBytes)));
	}
	if (!isUtf8(bytes) || bytes.includes(0)) {
		throw new ExpectedError(t('{0} on {1} is not a UTF-8 text file.', path, host));
	}
	return { target, text: bytes.toString('utf8') };
}
