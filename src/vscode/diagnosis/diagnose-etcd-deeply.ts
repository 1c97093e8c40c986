import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { diagnoseAndTell } from './diagnose-etcd.ts';

/** Includes hashes of large databases. Asks first, because hashing a database loads its member. */
export async function diagnoseEtcdDeeply(app: App, cluster?: unknown): Promise<unknown> {
	const go = t('Hash Databases');
	const chosen = await window.showWarningMessage(
		t('Compare the data of all members?'),
		{
			modal: true,
			detail: t(
				'Each member reads its entire database, one member at a time. With a large database, this takes several seconds and slows down the member.',
			),
		},
		go,
	);
	return chosen === go ? diagnoseAndTell(app, cluster, true) : undefined;
}
