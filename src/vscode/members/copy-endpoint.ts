import { env, window } from 'vscode';
import { memberLabel } from '../../report/member-label.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { demandMember } from './member-of.ts';

export async function copyEndpoint(app: App, target?: unknown): Promise<string> {
	const { member } = await demandMember(app, target);
	if (member.endpoint === '') {
		throw new ExpectedError(t('{0} has no client URL, because it has never started.', memberLabel(member)));
	}
	await env.clipboard.writeText(member.endpoint);
	window.setStatusBarMessage(t('Copied {0}', member.endpoint), 5000);
	return member.endpoint;
}
