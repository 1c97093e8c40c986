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

/** What a log or an event says if the danger of which these checks warn has come true. */
const effects: Readonly<Partial<Record<string, RegExp>>> = {
	'config/containerd-cgroup-driver-differs': /sandbox changed|cgroupsPath|CrashLoopBackOff|Back-off restarting/i,
	'config/static-pod-host-network': /cannot assign requested address|network is not ready/,
	'config/static-pod-limits-low': /OOMKilled|probe failed.*(?:deadline exceeded|Timeout)/,
};

/** A doubtful setting is a cause only if one of the lines shows its effect, or names it. */
export function findMatchingWarning(
	warnings: readonly FileError[],
	lines: readonly string[],
): { readonly error: FileError; readonly line: string } | undefined {
	return warnings.flatMap(error => {
		// A single word, such as "image", can be in any line.
		const name = /-|[a-z][A-Z]/.test(error.key ?? '') ? error.key : undefined;
		const isEffect = (line: string): boolean =>
			effects[error.finding.check]?.test(line) ?? (name !== undefined && line.includes(name));
		const line = lines.filter(each => !/deprecated/i.test(each)).findLast(isEffect);
		return line === undefined ? [] : [{ error, line }];
	})[0];
}
