import { relative } from 'node:path';
import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { findCertificateSets, type CertificateSet } from '../../net/certificate-folder.ts';
import { secured, withText, type Draft } from './draft.ts';
import { fileFields, isEncryptedKey } from './file-problems.ts';
import { askChoice, isLeft } from './steps.ts';
import { back, type Left } from './take-steps.ts';
import { findServerIssuers } from './try-draft.ts';

/** Asks for a folder, and finds the CA, the client certificate and its key in it. */
export async function askFolder(given: Draft, title: string): Promise<Draft | Left> {
	const [uri] =
		(await window.showOpenDialog({
			title: t('Select the folder with the certificates of etcd'),
			canSelectFolders: true,
			canSelectFiles: false,
		})) ?? [];
	const draft = secured(given, 'files');
	const issuers = uri && (await findServerIssuers(draft));
	if (!uri || !issuers) {
		return back;
	}
	let sets: CertificateSet[];
	try {
		sets = await findCertificateSets(uri.fsPath, issuers, Date.now());
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		const options = { modal: true, detail: error.message };
		const again = await window.showWarningMessage(
			t('No usable certificates found.'),
			options,
			t('Select Another Folder…'),
		);
		return again ? askFolder(given, title) : back;
	}
	const files = await chooseSet(sets, uri.fsPath, title);
	if (isLeft(files)) {
		return files;
	}
	const connection = fileFields.reduce((each, field) => withText(each, field, files[field] ?? ''), draft.connection);
	return { ...draft, connection, hasFoundFiles: true, isKeyEncrypted: await isEncryptedKey(files.keyFile) };
}

async function chooseSet(
	sets: readonly CertificateSet[],
	folder: string,
	title: string,
): Promise<CertificateSet | Left> {
	const [only, ...others] = sets;
	if (only && others.length === 0) {
		return only;
	}
	const choices = sets.map(set => ({
		label: set.subject,
		detail: fileFields
			.flatMap(field => set[field] ?? [])
			.map(path => relative(folder, path))
			.join(', '),
		value: set,
	}));
	const chosen = await askChoice(
		{ title, step: 1, totalSteps: 1, canGoBack: true },
		t('Select a certificate'),
		choices,
	);
	return isLeft(chosen) ? chosen : chosen.value;
}
