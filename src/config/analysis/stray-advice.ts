import { t } from '../../base/localize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import type { Problem } from '../../model/finding.ts';

/** The remedy and fix for a syntax error with a known cause, such as a Markdown fence. Empty for other errors. */
export function adviseOnStrayLines({ id, stray }: ConfigDocument): Pick<Problem, 'fix' | 'remedy'> {
	if (stray === undefined) {
		return {};
	}
	const edits = [{ document: id, kind: 'repairLines', stray }] as const;
	if (stray === 'tab') {
		return { remedy: t('Indent with spaces.'), fix: { title: t('Replace the tabs with spaces'), edits } };
	}
	if (stray === 'colon') {
		return { remedy: t('Write "key: value".'), fix: { title: t('Add a space after the colon'), edits } };
	}
	if (stray === 'fence') {
		return {
			remedy: t('Remove the fences above and below the configuration.'),
			fix: { title: t('Remove the Markdown fences'), edits },
		};
	}
	const title = /\.json$/i.test(id) ? t('Remove the comments') : t('Replace // with #');
	return { remedy: t('Correct or remove each line that starts with "//".'), fix: { title, edits } };
}
