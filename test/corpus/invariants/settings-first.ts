import assert from 'node:assert/strict';
import type { Invariant } from '../invariant.ts';

export const settingsFirst: Invariant = {
	title: 'A step changes a setting before the start that applies it',
	check({ report: { causes = [] } }, count) {
		const steps = causes.flatMap(cause => cause.steps.flatMap(step => [step, ...(step.byHand ?? [])]));
		for (const { text, setFlags } of steps.filter(({ kind, setFlags }) => kind !== 'manual' && setFlags)) {
			count('a step that sets a flag');
			assert.ok(text.indexOf(setFlags.at(-1) ?? '') < text.search(/\b(?:re)?start /i), text);
		}
	},
};
