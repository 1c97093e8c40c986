import type { Report } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';

/** `71 passed, 5 unknown, 2 with findings`; omits zero counts. */
export function checksInWords({ verdicts }: Report): string {
	const count = (kind: string) => verdicts.filter(({ verdict }) => verdict.kind === kind).length;
	const [passed, unknown, failed] = [count('passed'), count('unknown'), count('failed')];
	const parts = [
		passed > 0 ? t('{0} passed', passed) : '',
		unknown > 0 ? t('{0} unknown', unknown) : '',
		failed > 0 ? t('{0} with findings', failed) : '',
	];
	return parts.filter(part => part !== '').join(', ') || t('no checks ran');
}
