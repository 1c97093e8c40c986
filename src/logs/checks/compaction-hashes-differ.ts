import { check } from '../../engine/check.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { t } from '../../base/localize.ts';
import { readable } from '../log-check.ts';
import { nameOfLog } from '../log-name.ts';
import { composed } from '../../procedures/remedy.ts';
import { replaceWrongSide } from '../../procedures/member-remedies.ts';

/**
 * Since 3.5.9, each member logs a hash of its data with every compaction. Different hashes at the same revision show
 * corruption, even if corruption checks are disabled.
 */
export default check({
	id: 'log/compaction-hashes-differ',
	title: 'Members have different hashes for the same revision',
	remedy: composed('Compare the members at one revision with `quorum diagnose --deep`.', replaceWrongSide),
	severity: 'error',
	needs: ['logs'],
	*run({ logs }) {
		const seen = yield* readable(logs);
		const telling = seen.filter(({ compactions }) => compactions.length > 0);
		if (telling.length < 2) {
			yield { notApplicable: t('This check needs logs with compactions from at least two members.') };
			return;
		}
		const first = new Map<number, { readonly log: LogDigest; readonly hash: string }>();
		let compared = 0;
		for (const log of telling) {
			for (const { revision, hash } of log.compactions) {
				const other = first.get(revision);
				compared += other ? 1 : 0;
				if (other && other.hash !== hash) {
					yield {
						message: t(
							'{0} and {1} have different hashes at revision {2}.',
							...[nameOfLog(other.log.document), nameOfLog(log.document), revision],
						),
						subject: { kind: 'file', document: log.document },
						data: { revision },
					};
				}
				first.set(revision, other ?? { log, hash });
			}
		}
		if (compared === 0) {
			yield { unknown: t('The logs have no compaction revision in common.'), missing: ['logs'] };
		}
	},
});
