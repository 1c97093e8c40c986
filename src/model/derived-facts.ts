import type { CheckId } from './check-ids.ts';
import type { Fix } from './fix.ts';
import type { Finding } from './shapes/finding-shape.ts';
import type { DocumentId } from './values.ts';

/** Added each time that facts are judged, and never recorded. */
export interface DerivedFacts {
	readonly fileErrors: FileErrors;
	/** The path of the CA with which the user connects to etcd. */
	readonly caFile: string;
}

/** What lint finds in the files that a cluster runs from: those of its hosts, and those that the user has. */
export interface FileErrors {
	readonly errors: readonly FileError[];
	/** In the files of hosts. They are no findings of the cluster, but can explain one. */
	readonly warnings?: readonly FileError[];
	/** The static pods among the user's files. */
	readonly staticPods: readonly StaticPodFile[];
	/** The rules that threw, with the note about each. */
	readonly crashes: readonly { readonly check: CheckId; readonly note: string }[];
}

export interface FileError {
	readonly finding: Finding;
	/** `kubelet`: it does not even start the pod. `program`: it exits. `peers`: they reject it. Missing if it works anyway. */
	readonly refusedBy?: 'kubelet' | 'program' | 'peers' | undefined;
	/** What a log would name: the first word of the line, the word at the error, and the path of the file on its host. */
	readonly key?: string | undefined;
	readonly word?: string | undefined;
	readonly path?: string | undefined;
	/** That of lint, for the masked text of a host's file. */
	readonly fix?: Fix | undefined;
}

export interface StaticPodFile {
	readonly document: DocumentId;
	readonly node: string;
	readonly component: string;
	readonly memberName?: string;
	readonly flags: Readonly<Record<string, string>>;
}
