import { Disposable, EventEmitter, Uri, workspace, type TextDocumentContentProvider } from 'vscode';
import { t } from '../../base/localize.ts';
import type { Session } from '../session.ts';

const scheme = 'quorum';

/** Renders a document when it is opened and after each change of the session. */
export type Render = (key: string, uri: Uri) => Promise<string | undefined>;

/** Read-only documents with the scheme `quorum`. The query contains the cluster, the first path segment the kind. */
export class VirtualDocuments implements TextDocumentContentProvider {
	readonly #renders = new Map<string, Render>();
	readonly #changed = new EventEmitter<Uri>();
	readonly onDidChange = this.#changed.event;
	readonly #ending: Disposable;

	constructor(session: Session) {
		this.#ending = Disposable.from(
			this.#changed,
			workspace.registerTextDocumentContentProvider(scheme, this),
			session.onDidChange(() => this.#refreshOpen()),
		);
	}

	register(kind: string, render: Render): void {
		this.#renders.set(kind, render);
	}

	/** Makes open editors reload a document. */
	refresh(uri: Uri): void {
		this.#changed.fire(uri);
	}

	async provideTextDocumentContent(uri: Uri): Promise<string> {
		const [, kind = ''] = uri.path.split('/');
		const text = await this.#renders.get(kind)?.(uri.query, uri);
		return text ?? t('This document is no longer available. It belongs to a report from an earlier session.');
	}

	dispose(): void {
		this.#ending.dispose();
	}

	#refreshOpen(): void {
		workspace.textDocuments.filter(({ uri }) => uri.scheme === scheme).forEach(({ uri }) => this.refresh(uri));
	}
}

/** The URI of such a document; `title` is the tab's title. */
export function documentUri(kind: string, title: string, key: string): Uri {
	return Uri.from({ scheme, path: `/${kind}/${title.replace(/[/\\?#]/g, '_')}`, query: key });
}
