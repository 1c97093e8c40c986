import type { Uri } from 'vscode';
import type { Targets } from '../../model/facts.ts';
import { readTargets } from '../settings.ts';

const running = new Map<string, Targets>();

/** For a file of a node: the versions that run there. */
export function setRunningVersions(uri: Uri, versions: Targets): void {
	running.set(uri.toString(), versions);
}

/** The versions for a file that does not name its own. */
export function targetsOf(uri: Uri): Targets {
	return { ...readTargets(), ...running.get(uri.toString()) };
}
