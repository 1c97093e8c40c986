import {
	commands,
	Disposable,
	languages,
	Hover,
	MarkdownString,
	Range,
	type HoverProvider,
	type Position,
	type TextDocument,
} from 'vscode';
import type { App } from '../app.ts';
import { Completions } from './completion/completions.ts';
import type { ReadCertificates } from './certificates-beside.ts';
import { FileFindings } from './file-findings.ts';
import { Fixes } from './fixes.ts';
import { registerForOurLanguages } from './ours.ts';
import type { ManifestKnowledge } from './restart/restart-question.ts';
import { Together } from './together.ts';
import type { Understood } from './understood.ts';
import { VersionStatus } from './version-status.ts';
import { YamlExtension } from './yaml-extension.ts';
import { targetsOf } from './file-targets.ts';

/** Features that need neither Node.js nor a cluster, and so also work in a browser. */
export function registerEditing(
	{ log, extensionUri, editing }: Pick<App, 'log' | 'extensionUri' | 'editing'>,
	certificates?: ReadCertificates,
	manifests?: ManifestKnowledge,
): Disposable {
	const { understood } = editing;
	const together = new Together(log, editing, certificates);
	const findings = new FileFindings(log, editing, together);
	const fixes = new Fixes(findings, understood, together, manifests);
	const yamlExtension = new YamlExtension(log, extensionUri);
	return Disposable.from(
		together,
		findings,
		yamlExtension,
		new VersionStatus(understood, log),
		commands.registerCommand(Fixes.fixAllCommand, (uri: unknown, isOnSave: unknown) =>
			fixes.applyAll(uri, isOnSave === true),
		),
		commands.registerCommand(Fixes.askCommand, (edit: unknown, version: unknown) =>
			fixes.applyToManifest(edit, version),
		),
		registerForOurLanguages(ours =>
			Disposable.from(
				languages.registerCodeActionsProvider(ours, fixes, { providedCodeActionKinds: Fixes.kinds }),
				languages.registerHoverProvider(ours, new Hovers(understood, yamlExtension)),
				languages.registerCompletionItemProvider(ours, new Completions(yamlExtension), ...Completions.triggers),
				languages.registerInlayHintsProvider(ours, {
					async provideInlayHints(document, range) {
						const file = await understood.of(document);
						return file && (await import('./inlay-hints.ts')).inlayHintsIn(file, document, range);
					},
				}),
				languages.registerDocumentLinkProvider(ours, {
					async provideDocumentLinks(document) {
						const file = await understood.of(document);
						return file && (await import('./links.ts')).linksIn(file, document);
					},
				}),
			),
		),
	);
}

class Hovers implements HoverProvider {
	readonly #understood: Understood;
	readonly #yaml: YamlExtension;

	constructor(understood: Understood, yaml: YamlExtension) {
		this.#understood = understood;
		this.#yaml = yaml;
	}

	async provideHover(document: TextDocument, position: Position): Promise<Hover | undefined> {
		const [file, { hoverAt }] = await Promise.all([
			this.#understood.of(document),
			import('../../config/editor/hover.ts'),
		]);
		const hover = file && hoverAt(file, document.offsetAt(position), targetsOf(document.uri));
		if (!hover || (hover.about === 'field' && this.#yaml.provides('hover', document))) {
			return undefined;
		}
		return new Hover(
			hover.paragraphs.map(paragraph => new MarkdownString(paragraph)),
			new Range(document.positionAt(hover.range.start), document.positionAt(hover.range.end)),
		);
	}
}
