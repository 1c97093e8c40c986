import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import { showExplanation } from './show-explanation.ts';
import { readTerminalSelection } from './terminal-selection.ts';

export async function explainTerminalSelection(): Promise<Report> {
	return showExplanation({ name: t('Terminal'), text: await readTerminalSelection() });
}
