import { hostname } from 'node:os';
import { env } from 'vscode';
import { t } from '../../base/localize.ts';

/** The machine on which the extension runs, which opens connections and reads certificates. */
export function dialsFrom(): string {
	return env.remoteName === undefined
		? t('this computer ({0})', hostname())
		: t('{0} (remote: {1})', hostname(), env.remoteName);
}
