import { isUtf8 } from 'node:buffer';
import { EventEmitter, FileSystemError, Uri, workspace, type TextDocument } from 'vscode';
import { t } from '../../../base/localize.ts';
import { memoize } from '../../../base/memoize.ts';
import type { NodeFile } from '../../../host/mask/placeholders.ts';
import type { ChangeTarget } from '../../../operations/changes/request.ts';
import type { App } from '../../app.ts';
import { setRunningVersions } from '../../language/file-targets.ts';
import { DraftStore, type NodeDraft } from './draft-store.ts';
import { stateOf, type DraftState } from './draft-text.ts';
import { draftScheme } from './schemes.ts';

/** The files of nodes that were opened for editing. Saving one here, as Auto Save does, never reaches its node. */
export class NodeDrafts {
	/** By the ID of a draft: how its node was reached in this window. A restored draft has none, so it connects to nothing. */
	readonly targets = new Map<string, ChangeTarget>();
	/** The ID of a draft, once for each of its plans that has not ended. */
	readonly planning: string[] = [];
	readonly #drafts = new Map<string, NodeDraft>();
	readonly #store: DraftStore;
	readonly #changed = new EventEmitter<NodeDraft>();
	readonly onDidChange = this.#changed.event;
	#stored: Promise<unknown> = Promise.resolve();

	constructor(store: DraftStore, restored: readonly NodeDraft[]) {
		this.#store = store;
		restored.forEach(draft => this.#set(draft));
	}

	all(): NodeDraft[] {
		return [...this.#drafts.values()];
	}

	at(uri: Uri): NodeDraft | undefined {
		const draft = uri.scheme === draftScheme ? this.#drafts.get(uri.authority) : undefined;
		return draft && uriOf(draft).path === uri.path ? draft : undefined;
	}

	of(cluster: string, { host, path }: NodeFile): NodeDraft | undefined {
		return this.all().find(draft => draft.cluster === cluster && draft.host === host && draft.path === path);
	}

	/** A draft can change while its node is read or its plan runs. */
	latest(draft: NodeDraft): NodeDraft {
		return this.#drafts.get(draft.id) ?? draft;
	}

	async put(draft: NodeDraft): Promise<void> {
		this.#set(draft);
		this.#changed.fire(draft);
		await this.#inTurn(() => this.#store.write(draft));
	}

	/** An open editor shows the new text, unless it has unsaved changes. */
	replaceText(draft: NodeDraft, text: string): Promise<void> {
		return this.put({ ...draft, text, modifiedAt: Math.max(Date.now(), draft.modifiedAt + 1) });
	}

	/** What an editor saves, in the encoding of the user's settings. */
	async save(uri: Uri, content: Uint8Array): Promise<void> {
		if (!isUtf8(content) || content.includes(0)) {
			throw new FileSystemError(
				t('Files of nodes are UTF-8. Select the encoding in the status bar, and save with UTF-8.'),
			);
		}
		const draft = this.at(uri);
		await (draft && this.replaceText(draft, Buffer.from(content).toString()));
	}

	remove(draft: NodeDraft): Promise<void> {
		this.#drafts.delete(draft.id);
		return this.#inTurn(() => this.#store.remove(draft));
	}

	dispose(): void {
		this.#changed.dispose();
	}

	#set(draft: NodeDraft): void {
		this.#drafts.set(draft.id, draft);
		setRunningVersions(uriOf(draft), draft.versions);
	}

	/** An older text must not replace a newer one on the disk. */
	#inTurn(work: () => Promise<void>): Promise<void> {
		const done = this.#stored.then(work, work);
		this.#stored = done;
		return done;
	}
}

export const readDrafts = memoize(async (app: App): Promise<NodeDrafts> => {
	const store = new DraftStore(app.storageUri.fsPath);
	return app.editing.own(new NodeDrafts(store, await store.readAll(message => app.log.warn(message))));
});

/** The path ends like that on the node, because it tells lint the kind of the file. */
export function uriOf({ id, host, path }: NodeDraft): Uri {
	return Uri.from({ scheme: draftScheme, authority: id, path: `/${host.replaceAll('/', '_')}${path}` });
}

export function documentOf(draft: NodeDraft): TextDocument | undefined {
	const wanted = uriOf(draft).toString();
	return workspace.textDocuments.find(({ uri }) => uri.toString() === wanted);
}

export function findState(draft: NodeDraft): DraftState {
	return stateOf(draft, documentOf(draft)?.isDirty ?? false);
}
