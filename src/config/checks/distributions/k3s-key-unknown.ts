import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, problemAt, renameFix, scalarOf, setFix, type Site } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { withSuggestion } from '../../analysis/suggestion.ts';
import { k3sEtcdSettings, k3sSettings } from '../../schema/k3s-settings.ts';
import { rancherWordsOf } from '../../schema/read-processes.ts';
import { commandOf } from '../../schema/settings.ts';
import type { Outcome } from '../../../model/finding.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** K3s and RKE2 convert every key to a flag, and ignore unknown ones with a warning in the log. */
export default configCheck({
	id: 'config/k3s-key-unknown',
	title: 'Unknown K3s or RKE2 setting',
	remedy: 'Correct the name. Use the flag name without leading dashes.',
	// Source: pkg/cli/cmds of K3s. A warning, because newer releases can have more flags.
	severity: 'warning',
	kinds: ['k3s', 'component-unit'],
	*each(root) {
		if (root.document.kind !== 'k3s') {
			yield* judgeFlags(root);
			return;
		}
		const entries = entriesOf(root);
		for (const entry of entries) {
			const name = entry.key.replace(/\+$/, '');
			const isOfEtcd = /^(?:etcd|cluster)-/.test(name);
			const free = k3sSettings.filter(each => !entries.some(({ key }) => key === each));
			const meant = k3sSettings.includes(name) ? undefined : nearest(name, free, isOfEtcd ? undefined : 2);
			// Newer releases have settings that are not in this list.
			if (meant !== undefined || (isOfEtcd && !k3sEtcdSettings.includes(name))) {
				const message = t('K3s has no setting "{0}".', name);
				const fix = meant === undefined ? undefined : renameFix(t('Rename to "{0}"', meant), entry, meant);
				const remedy = meant && adviseOnUnknownName(name, meant);
				yield withSuggestion(problemAt(entry, message, { part: 'key', fix, remedy }), meant);
			}
		}
	},
});

/** On the command line, an unknown flag stops the start. Flags with one letter are aliases. */
function* judgeFlags(root: Site): Generator<Outcome> {
	for (const { written, site } of commandOf('k3s', rancherWordsOf(root) ?? []).settings) {
		const name = written.replace(/^-+/, '');
		const meant = name.length === 1 || k3sSettings.includes(name) ? undefined : nearest(name, k3sSettings, 2);
		if (meant !== undefined) {
			const word = scalarOf(site)?.text.replace(name, meant);
			const problem = problemAt(site, t('K3s has no setting "{0}". The service does not start.', written), {
				fix: word === undefined ? undefined : setFix(t('Rename to "{0}"', `--${meant}`), site, word),
				remedy: adviseOnUnknownName(written, `--${meant}`),
			});
			yield withSuggestion(problem, `--${meant}`);
		}
	}
}
