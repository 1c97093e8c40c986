import { CodeAction, CodeActionKind, CodeLens, Range, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import { findControlPlaneStarts } from '../../config/editor/control-plane-starts.ts';
import { auditLoggingRecipe } from '../../config/recipes/audit-logging.ts';
import { whyNoOidc } from '../../config/recipes/oidc.ts';
import { findOwnCluster } from '../../config/recipes/own-cluster.ts';
import { hasRecipe, readApiServer } from '../../config/recipes/recipe.ts';
import type { App } from '../app.ts';
import { readPatchFiles } from '../kubeadm/patch-files.ts';

const kubeletHead = /^(?:apiVersion:.*\r?\n)?kind: *["']?KubeletConfiguration\b/m;

/** In the row of "Preview Control Plane", if the file has one. */
export async function listRolloutLenses({ editing }: App, document: TextDocument): Promise<CodeLens[]> {
	const file = await editing.understood.of(document);
	const offset = file && (findControlPlaneStarts(file)[0] ?? kubeletHead.exec(file.source.text)?.index);
	if (offset === undefined) {
		return [];
	}
	const position = document.positionAt(offset);
	const command = { title: t('Roll Out…'), command: 'quorum.rollOut', arguments: [document.uri] };
	return [new CodeLens(new Range(position, position), command)];
}

/** The recipes that the file lacks. The lightbulb has them on two lines only, so that elsewhere it still means a problem. */
export async function listRecipeActions(
	app: App,
	document: TextDocument,
	range: Range,
	only: CodeActionKind | undefined,
): Promise<CodeAction[]> {
	const isAsked = only
		? only.contains(CodeActionKind.Refactor)
		: /^(?:apiServer:|kind: *["']?ClusterConfiguration\b)/.test(document.lineAt(range.start).text);
	const file = isAsked ? await app.editing.understood.of(document) : undefined;
	const cluster = file && findOwnCluster(file);
	if (!cluster) {
		return [];
	}
	const server = readApiServer(cluster, file, await readPatchFiles(app, document, file));
	const toAction = (title: string, command: string): CodeAction => {
		const action = new CodeAction(title, CodeActionKind.Refactor);
		action.command = { title, command, arguments: [document.uri] };
		return action;
	};
	const audit = auditLoggingRecipe();
	return [
		...(hasRecipe(audit, server) ? [] : [toAction(audit.title, 'quorum.addAuditLogging')]),
		...(whyNoOidc(server) === undefined ? [toAction(t('Add OIDC Authentication…'), 'quorum.addOidc')] : []),
	];
}
