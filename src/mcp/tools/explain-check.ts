import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { nearest } from '../../base/nearest.ts';
import { tool } from '../tool.ts';

export default tool({
	name: 'explain_check',
	description:
		'Explain a check of Quorum: why the problem matters, what to do, and the thresholds with their sources. Works offline.',
	connects: false,
	properties: {
		check: { type: 'string', description: 'Id of the check as in a report, for example etcd/alarm-nospace' },
	},
	run: async ({ check = '' }, { readChecks }) => {
		const sections = (await readChecks()).split(/^## /m).slice(1);
		const byId = new Map(sections.map(section => [section.slice(0, section.indexOf('\n')).trim(), section]));
		const section = byId.get(check);
		if (section === undefined) {
			const near = nearest(check, byId.keys());
			throw new ExpectedError(
				near === undefined
					? t('Unknown check "{0}".', check)
					: t('Unknown check "{0}". Did you mean {1}?', check, near),
			);
		}
		return { check, explanation: section.slice(section.indexOf('\n')).trim() };
	},
});
