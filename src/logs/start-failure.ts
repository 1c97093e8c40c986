import type { FileError } from '../model/derived-facts.ts';
import type { LogReason } from './reason.ts';

/** What is known about a program that does not work, from its host, its pod or the user's files. */
export interface StartEvidence {
	/** From its log, most likely first. */
	readonly reasons: readonly LogReason[];
	/** In the files that configure it. */
	readonly errors?: readonly FileError[];
	/** It may only need more time. */
	readonly isStarting?: boolean;
}

export type StartFailure =
	| { readonly kind: 'file'; readonly error: FileError; readonly logged: LogReason | undefined }
	| { readonly kind: 'log'; readonly reason: LogReason };

/**
 * Why a program does not start or keeps ending. A file can have an error that the program tolerates, so a reason in the log
 * must be about the same setting. A target that does not respond has a cause of its own.
 */
export function findStartFailure({ reasons, errors = [], isStarting }: StartEvidence): StartFailure | undefined {
	const logged = reasons.find(({ isSymptom }) => !isSymptom);
	const isLogged = (word: string | undefined): boolean => word !== undefined && logged?.line.includes(word) === true;
	const error =
		errors.find(({ key }) => isLogged(key)) ??
		errors.find(({ path, word, refusedBy }) => isLogged(path) || isLogged(word) || refusedBy === 'kubelet') ??
		(logged || isStarting ? undefined : errors.find(({ refusedBy }) => refusedBy !== undefined));
	return error ? { kind: 'file', error, logged } : logged && { kind: 'log', reason: logged };
}
