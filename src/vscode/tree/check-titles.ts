import { allChecks } from '../../app/checks-for.ts';
import { t } from '../../base/localize.ts';
import type { CheckVerdict } from '../../engine/report.ts';
import { hostChecks } from '../../host/checks/index.ts';

const titles = new Map<string, string>([...allChecks, ...hostChecks].map(({ id, title }) => [id, title]));

/** Only a finding has the title of its check, so this file loads all checks. Import it when the list of checks is opened. */
export function findTitle({ check, verdict }: CheckVerdict): string {
	const finding = verdict.kind === 'failed' ? verdict.findings[0] : undefined;
	return finding?.title ?? t(titles.get(check) ?? check);
}
