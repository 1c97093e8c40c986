import { window, type Disposable } from 'vscode';
import type { App } from './app.ts';
import { checkOfLink, showCheckPage } from './findings/check-page.ts';

/** Handles `vscode://quorum-tools.quorum/check/…`. Links can come from anywhere, so they only open documentation. */
export function registerUriHandler(app: App): Disposable {
	return window.registerUriHandler({ handleUri: uri => showCheckPage(app.extensionUri, checkOfLink(uri)) });
}
