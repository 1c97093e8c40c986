import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

/** Migrates the file in the active editor without saving it. */
export async function migrateKubeadm({ log, editing }: Pick<App, 'log' | 'editing'>): Promise<void> {
	const document = window.activeTextEditor?.document;
	if (!document) {
		throw new ExpectedError(t('Open the file that you want to migrate.'));
	}
	const { migrateDocument } = await import('./migration.ts');
	const { isChanged, refusals, to } = await migrateDocument(document, log, editing.understood);
	if (refusals.length > 0) {
		const reasons = refusals.join(' ');
		throw new ExpectedError(
			isChanged ? t('Migrated to {0}. {1}', to, reasons) : t('Automatic migration is not possible: {0}', reasons),
		);
	}
	if (!isChanged) {
		void window.showInformationMessage(t('Nothing to migrate: this file has no API version older than {0}.', to));
	}
}
