import { window, workspace, type TextDocument, type Uri } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { addedErrorsInWords } from '../../config/lint/added-errors.ts';
import { auditLoggingRecipe } from '../../config/recipes/audit-logging.ts';
import { findIssuerProblem, oidcRecipe, whyNoOidc } from '../../config/recipes/oidc.ts';
import {
	applyRecipe,
	readApiServer,
	type ApiServer,
	type Recipe,
	type RecipeFile,
} from '../../config/recipes/recipe.ts';
import type { App } from '../app.ts';
import { readPatchFiles } from '../kubeadm/patch-files.ts';
import { writeUri } from '../write-uri.ts';
import { besideUri, demandDocument, exists } from './documents.ts';
import { applyAndShow, prepareEdits, readKubeadmDocument, type KubeadmDocument } from './kubeadm-document.ts';

/** Adds the flags, the volumes and a policy to a kubeadm file, by default the active one. */
export async function addAuditLogging(app: App, source?: unknown): Promise<void> {
	await addRecipe(app, await demandDocument(source), auditLoggingRecipe());
}

/** Asks for the provider, and adds its flags to a kubeadm file, by default the active one. */
export async function addOidc(app: App, source?: unknown): Promise<void> {
	const document = await demandDocument(source);
	const refusal = whyNoOidc(await readServer(app, readKubeadmDocument(document)));
	if (refusal !== undefined) {
		void window.showInformationMessage(refusal);
		return;
	}
	const issuerUrl = await window.showInputBox({
		title: t('OIDC Issuer URL'),
		prompt: t('The URL of the provider, exactly as in the "iss" claim of its tokens.'),
		placeHolder: t('For example: {0}', 'https://accounts.example.com'),
		ignoreFocusOut: true,
		validateInput: text => findIssuerProblem(text.trim()),
	});
	if (issuerUrl === undefined) {
		return;
	}
	const clientId = await window.showInputBox({
		title: t('OIDC Client ID'),
		prompt: t('The client that tokens must be issued for, as in their "aud" claim.'),
		placeHolder: t('For example: {0}', 'kubernetes'),
		ignoreFocusOut: true,
		validateInput: text => (text.trim() === '' ? t('Enter the client ID.') : undefined),
	});
	if (clientId !== undefined && (await addRecipe(app, document, oidcRecipe(issuerUrl.trim(), clientId.trim())))) {
		void window.showInformationMessage(
			t(
				'Users of this provider have no permissions until you bind a role. If it has a private CA, also set oidc-ca-file.',
			),
		);
	}
}

async function readServer(app: App, { document, file, cluster }: KubeadmDocument): Promise<ApiServer> {
	return readApiServer(cluster, file, await readPatchFiles(app, document, file));
}

/** Whether the document was changed. */
async function addRecipe(app: App, document: TextDocument, recipe: Recipe): Promise<boolean> {
	const read = readKubeadmDocument(document);
	const server = await readServer(app, read);
	const change = applyRecipe(recipe, server);
	if (!change) {
		void window.showInformationMessage(
			t('This configuration already sets {0}.', recipe.parts.map(({ flag }) => flag).join(', ')),
		);
		return false;
	}
	const { edits, errors } = await prepareEdits(read, change.fix);
	if (errors.length > 0) {
		throw new ExpectedError(addedErrorsInWords(errors));
	}
	if (document.isUntitled && change.files.length > 0) {
		const saved = await askToSave(document, change.files);
		return saved !== undefined && addRecipe(app, await demandDocument(saved), recipe);
	}
	for (const file of change.files) {
		await createBeside(document, file);
	}
	await applyAndShow(read, edits);
	if (server.unknownPatches !== undefined) {
		void window.showWarningMessage(
			t(
				'Quorum could not apply the patches in {0}. Check that they do not set the same flags or volumes.',
				server.unknownPatches,
			),
		);
	}
	return true;
}

async function askToSave({ uri }: TextDocument, files: readonly RecipeFile[]): Promise<Uri | undefined> {
	const message = t(
		'Save the kubeadm file first: {0} goes in the same folder.',
		files.map(({ name }) => name).join(', '),
	);
	return (await window.showInformationMessage(message, { modal: true }, t('Save'))) ? workspace.save(uri) : undefined;
}

/** A file of that name stays as it is. */
async function createBeside(document: TextDocument, { name, text }: RecipeFile): Promise<void> {
	const uri = besideUri(document, name);
	const isNew = !(await exists(uri));
	if (isNew) {
		await writeUri(uri, text, { isNew });
	}
	const path = workspace.asRelativePath(uri);
	const message = isNew
		? t('Created {0}. A rollout copies it to the control plane nodes.', path)
		: t('{0} already exists, and was not changed. A rollout copies it to the control plane nodes.', path);
	void window
		.showInformationMessage(message, t('Open File'))
		.then(chosen => (chosen ? window.showTextDocument(uri) : undefined));
}
