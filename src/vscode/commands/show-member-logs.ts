import type { Uri } from 'vscode';
import type { App } from '../app.ts';
import { showLogsOf } from '../members/member-logs.ts';
import { demandMember } from '../members/member-of.ts';

export default async function showMemberLogs(app: App, member?: unknown): Promise<Uri | undefined> {
	return showLogsOf(app, await demandMember(app, member));
}
