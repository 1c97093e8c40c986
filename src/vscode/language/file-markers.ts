import { EventEmitter, languages, Uri } from 'vscode';
import type { Targets } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { diagnosticOf } from './finding-diagnostics.ts';

/** By the URI of a file. */
export type FindingsByFile = ReadonlyMap<string, readonly Finding[]>;

/** The markers of lint. A file gets those of one source: its editor, else Lint Workspace, else the comparison with open files. */
export class FileMarkers {
	readonly #collection = languages.createDiagnosticCollection('quorum-files');
	readonly #open = new Map<string, readonly Finding[]>();
	readonly #saved: Record<'workspace' | 'compared', FindingsByFile> = { workspace: new Map(), compared: new Map() };
	readonly #versionsChanged = new EventEmitter<void>();
	readonly onDidChangeVersions = this.#versionsChanged.event;
	readonly #changed = new EventEmitter<void>();
	readonly onDidChange = this.#changed.event;
	#versions: ReadonlyMap<string, Targets> = new Map();

	/** The versions that Lint Workspace took from the folder of a file. Its editor uses them, so that opening it changes no marker. */
	versionsFor(uri: string): Targets | undefined {
		return this.#versions.get(uri);
	}

	setVersions(versions: ReadonlyMap<string, Targets>): void {
		this.#versions = versions;
		this.#versionsChanged.fire();
	}

	/** Without findings, the document is closed. */
	setOpen(uri: string, findings?: readonly Finding[]): void {
		if (findings) {
			this.#open.set(uri, findings);
		} else {
			this.#open.delete(uri);
		}
		this.#show(uri);
	}

	replace(source: 'workspace' | 'compared', findings: FindingsByFile): void {
		const uris = new Set([...this.#saved[source].keys(), ...findings.keys()]);
		this.#saved[source] = findings;
		[...uris].filter(uri => !this.#open.has(uri)).forEach(uri => this.#show(uri));
	}

	/** Whether lint shows the findings of a rule in this file. For an open file it does, also after the last one was fixed. */
	covers(uri: string, check: string): boolean {
		return this.#open.has(uri) || this.#findingsIn(uri).some(finding => finding.check === check);
	}

	dispose(): void {
		this.#changed.dispose();
		this.#versionsChanged.dispose();
		this.#collection.dispose();
	}

	#findingsIn(uri: string): readonly Finding[] {
		return this.#open.get(uri) ?? this.#saved.workspace.get(uri) ?? this.#saved.compared.get(uri) ?? [];
	}

	#show(key: string): void {
		const findings = this.#findingsIn(key);
		const uri = Uri.parse(key);
		if (findings.length > 0) {
			this.#collection.set(
				uri,
				findings.flatMap(finding => diagnosticOf(finding) ?? []),
			);
		} else if (this.#collection.has(uri)) {
			this.#collection.delete(uri);
		}
		this.#changed.fire();
	}
}
