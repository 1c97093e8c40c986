import { env } from 'vscode';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import { showExplanation } from './show-explanation.ts';

export async function explainClipboard(): Promise<Report> {
	return showExplanation({ name: t('Clipboard'), text: await env.clipboard.readText() });
}
