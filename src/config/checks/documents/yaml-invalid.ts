import { check } from '../../../engine/check.ts';
import { adviseOnStrayLines } from '../../analysis/stray-advice.ts';
import { t } from '../../../base/localize.ts';

/** A program rejects the whole file if it is not valid YAML. */
export default check({
	id: 'config/yaml-invalid',
	title: 'File is not valid YAML',
	remedy: 'Fix the indentation, the quotes or the brackets here.',
	severity: 'error',
	needs: ['documents'],
	*run({ documents }) {
		const judged = documents.filter(({ kind, isPart }) => isPart ?? !/^(?:other\/|empty$|containerd$)/.test(kind));
		const bundles = new Set(judged.map(({ bundle }) => bundle));
		if (judged.length === 0) {
			yield { notApplicable: t('No files of this kind found.') };
		}
		const fenced = new Set<string>();
		for (const document of documents.filter(({ bundle, isInInvalid }) => bundles.has(bundle) && !isInInvalid)) {
			const { id, errors, bundle, stray } = document;
			// The fence that closes a block is part of the same mistake.
			if (stray === 'fence' && fenced.size === fenced.add(bundle).size) {
				continue;
			}
			// Only the first error: others are often caused by it.
			for (const [index, error] of errors.slice(0, 1).entries()) {
				yield {
					message: t('Invalid YAML: {0}', error.replace(/\.?$/, '.')),
					subject: { kind: 'file', document: id },
					anchor: { kind: 'syntax', document: id, index },
					...adviseOnStrayLines(document),
				};
			}
		}
	},
});
