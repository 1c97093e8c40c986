import type { Check } from '../../engine/check.ts';
import { topicCheck } from '../log-check.ts';
import { topics } from '../rules/topics.ts';
import * as all from './all.ts';

export const logChecks: readonly Check[] = [...Object.values(all), ...topics.map(topicCheck)].sort((a, b) =>
	a.id < b.id ? -1 : 1,
);
