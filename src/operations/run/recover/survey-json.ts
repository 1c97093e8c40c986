import { withoutSecretsIn } from '../../../base/secrets.ts';
import { maskFile } from '../../../host/mask/mask-state.ts';
import type { Assessment } from '../../recovery/assessment.ts';

/** A plan needs the manifests and command lines as they are. The output is shared, so it has them without their secrets. */
export function surveyJson(survey: { readonly assessments: readonly Assessment[] }): string {
	const assessments = survey.assessments.map(each => {
		const manifest = 'look' in each ? each.look?.manifest : undefined;
		const text = manifest && maskFile({ ...manifest, use: 'manifest' });
		return 'look' in each && manifest ? { ...each, look: { ...each.look, manifest: { ...manifest, text } } } : each;
	});
	const clean = (_key: string, value: unknown): unknown =>
		typeof value === 'string' ? withoutSecretsIn(value) : value;
	return `${JSON.stringify({ ...survey, assessments }, clean, '\t')}\n`;
}
