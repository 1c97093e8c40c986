import { workspace, type TextDocument } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { migrateFile, type Migrated } from '../../config/lint/migrate.ts';
import { parseFile } from '../../config/parse/index.ts';
import type { Log } from '../log.ts';
import { replacement } from '../language/code-actions.ts';
import { FindTogether } from '../language/find-together.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';
import type { Understood } from '../language/understood.ts';
import { whyUnsafeToSave } from '../language/unsafe-to-save.ts';

/** Migrates a document as far as possible, without saving it. */
export async function migrateDocument(
	document: TextDocument,
	log: Log,
	understood: Understood,
): Promise<Migrated & { readonly isChanged: boolean }> {
	const sourceNow = () => ({ path: document.uri.toString(), text: document.getText() });
	const finder = new FindTogether(
		log,
		understood,
		() => Promise.resolve([]),
		() => undefined,
	);
	const [others, unsafe] = await Promise.all([
		finder.around(document, parseFile(sourceNow())),
		whyUnsafeToSave(document),
	]).finally(() => finder.dispose());
	const migrated = migrateFile(sourceNow(), { ...lintOptions(), others });
	const isChanged = migrated.text !== document.getText();
	if (isChanged) {
		if (unsafe !== undefined) {
			throw new ExpectedError(unsafe);
		}
		await workspace.applyEdit(replacement(document, migrated.text));
	}
	return { ...migrated, isChanged };
}
