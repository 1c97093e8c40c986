import { Disposable, workspace, type DocumentFilter, type TextDocument, type Uri } from 'vscode';
import { holdsConfiguration } from '../../config/analysis/config-signs.ts';
import { isContainerd, isEnvironment, isIniInventory, isRelevant, isUnit } from '../../config/analysis/relevance.ts';
import { isYamlShaped } from '../../config/analysis/yaml-shape.ts';
import { viewScheme } from '../nodes/edit/schemes.ts';

/** Languages that VS Code or extensions assign to systemd units and environment files. */
const inLines = ['plaintext', 'ini', 'properties', 'dotenv', 'systemd-unit-file', 'systemd-conf', 'systemd', 'env'];
const json = ['json', 'jsonc'];
const usual = ['yaml', ...json, ...inLines];

/** The usual languages of supported files. */
export const selector: readonly DocumentFilter[] = usual.map(language => ({ language }));

/** Longer files are not configuration, and scanning them on each keystroke is slow. */
const maxLines = 20_000;

/** Whether a document may be a supported file. Its content decides; its language can be wrong. */
export function isOurs(document: TextDocument): boolean {
	const { languageId, lineCount, uri } = document;
	// A diagnosis has checked the file of a host, with the other files of that host. A preview or a log is no configuration.
	if (isGenerated(uri) && /^\/(?:host|upgrade|control-plane|log|events)\//.test(uri.path)) {
		return false;
	}
	if (languageId !== 'yaml' && (lineCount > maxLines || uri.scheme === 'output')) {
		return false;
	}
	if (languageId === 'yaml' || json.includes(languageId) || isYamlShaped(linesOf(document))) {
		return isRelevant(document.getText(), uri.path);
	}
	if (languageId !== 'log' && holdsConfiguration(document.getText())) {
		return true;
	}
	const text = inLines.includes(languageId) || languageId === 'toml' ? document.getText() : '';
	return (
		isRelevant(text, uri.path) &&
		(isUnit(text) || isEnvironment(text) || isIniInventory(text) || isContainerd(text, uri.path))
	);
}

function* linesOf(document: TextDocument): Generator<string> {
	for (let line = 0; line < document.lineCount; line++) {
		yield document.lineAt(line).text;
	}
}

/**
 * Registers providers for the usual languages, and for each other one when a supported file has it. With a provider for all
 * languages, VS Code would offer Fix All in every editor.
 */
export function registerForOurLanguages(register: (languages: DocumentFilter[]) => Disposable): Disposable {
	const known = new Set(usual);
	const registered = [register([...selector])];
	const look = (document: TextDocument): void => {
		const language = document.languageId;
		if (!known.has(language) && isOurs(document)) {
			known.add(language);
			registered.push(register([{ language }]));
		}
	};
	workspace.textDocuments.forEach(look);
	return Disposable.from(
		workspace.onDidOpenTextDocument(look),
		workspace.onDidChangeTextDocument(({ document }) => look(document)),
		new Disposable(() => registered.forEach(each => void each.dispose())),
	);
}

/** Whether it is a read-only document of Quorum. */
export function isGenerated({ scheme }: Uri): boolean {
	return scheme === 'quorum' || scheme === viewScheme;
}

/** Local files and files of the remote workspace; other schemes could access the network. */
const nearSchemes = new Set(['file', 'vscode-remote']);

export function isNear({ scheme }: Uri): boolean {
	return nearSchemes.has(scheme);
}
