import { env, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { findFinding } from './find-finding.ts';
import { dayAndTime } from '../ui/time.ts';
import { adviceFor } from '../../engine/cause-of-finding.ts';

/** Copies a finding, or several of the same check, as a short text for a chat or an issue; returns it. */
export async function copyFinding(app: App, from?: unknown, ...keys: readonly unknown[]): Promise<string> {
	const [first, ...others] = await Promise.all((keys.length > 0 ? keys : ['']).map(key => findFinding(app, from, key)));
	if (!first) {
		return '';
	}
	const { run, finding } = first;
	const findings = [finding, ...others.map(other => other.finding)];
	const places = findings.flatMap(({ location }) => (location ? [`${location.file}:${location.line}`] : []));
	const text = [
		`**${finding.title}** (${run.source.name}, ${dayAndTime(run.report.takenAt)})`,
		...findings.map(({ message }) => message),
		...[...new Set(findings.map(each => adviceFor(run.report, each)))].map(remedy => `→ ${remedy}`),
		[...places, finding.check].join(' · '),
	].join('\n');
	await env.clipboard.writeText(text);
	window.setStatusBarMessage(t('Copied.'), 3000);
	return text;
}
