import { commands, env, Uri } from 'vscode';
import { languageTag } from '../../base/localize.ts';

/** The documentation link of a diagnostic, which opens in this extension. */
export function checkLink(id: string): Uri {
	return Uri.from({ scheme: env.uriScheme, authority: 'quorum-tools.quorum', path: `/check/${id}` });
}

export function checkOfLink(uri: Uri): string | undefined {
	return /^\/check\/([a-z0-9-]+\/[a-z0-9-]+)$/.exec(uri.path)?.[1];
}

/** Opens the bundled documentation of all checks at the given one, in the user's language. */
export async function showCheckPage(extensionUri: Uri, id: string | undefined): Promise<void> {
	const uri = Uri.joinPath(extensionUri, languageTag() === 'zh-CN' ? 'l10n/checks.zh-cn.md' : 'docs/checks.md');
	// Like on GitHub, heading anchors have no slash.
	await commands.executeCommand(
		'markdown.showPreview',
		id === undefined ? uri : uri.with({ fragment: id.replace('/', '') }),
	);
}
