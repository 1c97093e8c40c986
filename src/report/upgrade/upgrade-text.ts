import { escapeLine } from '../../base/escape.ts';
import { t } from '../../base/localize.ts';
import { severityWord } from '../report-words.ts';
import { formatLocation } from '../text-lines.ts';
import { describeAnswer, describeStage, type UpgradeReport } from './upgrade-report.ts';

/** A remedy that neighbors share is printed once, after the last of them. */
export function toUpgradeText(report: UpgradeReport): string {
	const { items, unseen } = report;
	const lines = items.flatMap(({ stage, severity, message, remedy, location }, index) => [
		...(stage === items[index - 1]?.stage ? [] : ['', describeStage(stage)]),
		`${String(index + 1).padStart(3)}. ${location ? `${formatLocation(location)}: ` : ''}${severityWord(severity)}: ${message}`,
		...(remedy === items[index + 1]?.remedy ? [] : [`     ${remedy}`]),
	]);
	const gaps = unseen.length > 0 ? ['', t('Not checked'), ...unseen.map(each => `   - ${each}`)] : [];
	return [describeAnswer(report), ...lines, ...gaps, ''].map(escapeLine).join('\n');
}
