import { CodeLens, Disposable, EventEmitter, Range, type CodeLensProvider, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import type { Understood } from './understood.ts';

/** "Diagnose this cluster" above a file that belongs to a connection or a known context. Connects only when clicked. */
export class ClusterLens implements CodeLensProvider {
	readonly #understood: Understood;
	readonly #app: App;
	readonly #changed = new EventEmitter<void>();
	readonly #listening: Disposable;
	readonly onDidChangeCodeLenses = this.#changed.event;

	constructor(understood: Understood, app: App) {
		this.#understood = understood;
		this.#app = app;
		const fire = () => this.#changed.fire();
		this.#listening = Disposable.from(app.connections.onDidChange(fire), app.session.onDidChange(fire));
	}

	async provideCodeLenses(document: TextDocument): Promise<CodeLens[]> {
		const app = this.#app;
		const [file, { belongsTo }, { startOfSettings }] = await Promise.all([
			this.#understood.of(document),
			import('./belongs-to.ts'),
			import('../../config/editor/start-of-settings.ts'),
		]);
		const offset = file && startOfSettings(file);
		if (!file || offset === undefined) {
			return [];
		}
		const position = document.positionAt(offset);
		const connections = (await app.connections.all()).map(({ key, connection: { name } }) => ({ key, name }));
		const contexts = app.clusters
			.runs()
			.map(({ source }) => source)
			.filter(({ kind, key }) => kind === 'kubernetes' && !app.backups.find(key));
		const lenses = [...connections, ...contexts].map(async ({ key, name }) => {
			const command = {
				title: t('Diagnose this cluster ({0})', name),
				command: 'quorum.diagnoseEtcd',
				arguments: [key],
			};
			return (await belongsTo(app, key, document.uri, file))
				? [new CodeLens(new Range(position, position), command)]
				: [];
		});
		return (await Promise.all(lenses)).flat();
	}

	dispose(): void {
		this.#listening.dispose();
		this.#changed.dispose();
	}
}
