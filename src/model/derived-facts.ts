import type { Finding } from './finding.ts';
import type { DocumentId } from './values.ts';

/** Computed from files each time that facts are judged, and never recorded. */
export interface DerivedFacts {
	readonly fileErrors: FileErrors;
}

/** What lint finds in the files that a cluster runs from: those of its hosts, and those that the user has. */
export interface FileErrors {
	readonly errors: readonly FileError[];
	/** The static pods among the user's files. */
	readonly staticPods: readonly StaticPodFile[];
	/** By the ID of each rule that threw, the note about it. */
	readonly crashes: Readonly<Record<string, string>>;
}

export interface FileError {
	readonly finding: Finding;
	/** `kubelet`: it does not even start the pod. `program`: it exits or cannot serve. Missing if the program runs with it. */
	readonly refusedBy?: 'kubelet' | 'program' | undefined;
}

export interface StaticPodFile {
	readonly document: DocumentId;
	readonly node: string;
}
