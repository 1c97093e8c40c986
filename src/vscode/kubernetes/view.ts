import { Disposable } from 'vscode';
import type { App } from '../app.ts';

/** `registerViews` registers this view. */
export function registerKubernetesView(_app: App): Disposable {
	return Disposable.from();
}
