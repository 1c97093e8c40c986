import { check } from '../../../engine/check.ts';
import { adviseOnStrayLines } from '../../analysis/stray-advice.ts';
import { t } from '../../../base/localize.ts';

/** containerd does not start with a file that it cannot parse. A common cause is a table that was added a second time. */
export default check({
	id: 'config/containerd-toml-invalid',
	title: 'Configuration of containerd is not valid TOML',
	remedy: 'Put texts in quotes, and write each table and each key only once.',
	severity: 'error',
	needs: ['documents'],
	*run({ documents }) {
		const judged = documents.filter(({ kind }) => kind.startsWith('containerd'));
		if (judged.length === 0) {
			yield { notApplicable: t('No files of this kind found.') };
		}
		for (const document of judged) {
			const { id, errors } = document;
			for (const [index, error] of errors.entries()) {
				yield {
					message: t('Invalid TOML: {0}.', error.replace(/[.。]$/, '')),
					subject: { kind: 'file', document: id },
					anchor: { kind: 'syntax', document: id, index },
					...adviseOnStrayLines(document),
				};
			}
		}
	},
});
