import { CodeLens, Disposable, EventEmitter, Range, type CodeLensProvider, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { readFileAnswers } from '../file-answers.ts';
import { isNamedBy } from '../manifest-files.ts';
import { knownFactsOf } from '../manifests.ts';
import type { PlacedRun } from '../own-files.ts';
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
		const [file, { sortFiles }, { startOfSettings }] = await Promise.all([
			this.#understood.of(document),
			import('../../config/belonging/sort-files.ts'),
			import('../../config/editor/start-of-settings.ts'),
		]);
		const offset = file && startOfSettings(file);
		if (!file || offset === undefined) {
			return [];
		}
		const [set, uri, position] = [{ files: [file] }, document.uri.toString(), document.positionAt(offset)];
		const connections = (await app.connections.all()).map(saved => ({
			key: saved.key,
			name: saved.connection.name,
			isNamed: isNamedBy(saved, document.uri),
		}));
		const contexts = app.clusters
			.runs()
			.filter(({ source }) => source.kind === 'kubernetes' && !app.backups.find(source.key))
			.map(({ source: { key, name } }) => ({ key, name, isNamed: false }));
		const lenses = [...connections, ...contexts].map(async ({ key, name, isNamed }) => {
			// A diagnosis has also seen the other files of the workspace.
			const run: PlacedRun | undefined = app.clusters.stateOf(key).run;
			const said = readFileAnswers(app.workspaceState, key).get(uri) ?? (isNamed || undefined);
			const sorted =
				run?.candidates?.find(each => each.uri === uri) ??
				sortFiles(set, await knownFactsOf(app, key), () => said).files[0];
			const command = {
				title: t('Diagnose this cluster ({0})', name),
				command: 'quorum.diagnoseEtcd',
				arguments: [key],
			};
			return sorted?.answer === 'yes' ? [new CodeLens(new Range(position, position), command)] : [];
		});
		return (await Promise.all(lenses)).flat();
	}

	dispose(): void {
		this.#listening.dispose();
		this.#changed.dispose();
	}
}
