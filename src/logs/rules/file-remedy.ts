import { shellCommand } from '../../base/shell/shell-command.ts';
import type { Remedy } from '../../procedures/remedy.ts';

/** The files that an error is about, as far as its line or its host shows them. */
export interface ErrorFiles {
	readonly configuration?: string | undefined;
	readonly certificate?: string | undefined;
}

/** A whole remedy with a command for one of these files. It cannot be a part of another remedy. */
interface FileRemedy {
	(): string;
	readonly forFiles: (files: ErrorFiles) => string;
}

type Sentences = (command: string) => string;

export function withLint(write: Sentences): Remedy {
	return fileRemedy(({ configuration = 'FILE' }) => write(shellCommand(['quorum', 'lint', configuration])));
}

export function withOpenssl(write: Sentences): Remedy {
	return fileRemedy(({ certificate = 'FILE' }) =>
		write(shellCommand(['openssl', 'x509', '-noout', '-text', '-in', certificate])),
	);
}

function fileRemedy(forFiles: FileRemedy['forFiles']): FileRemedy {
	return Object.assign(() => forFiles({}), { forFiles });
}

export function isFileRemedy(remedy: Remedy): remedy is FileRemedy {
	return typeof remedy === 'function' && 'forFiles' in remedy;
}

/** Any other remedy stays as it is. */
export function fillFiles(remedy: Remedy, files: ErrorFiles): Remedy {
	return isFileRemedy(remedy) ? () => remedy.forFiles(files) : remedy;
}
