import type { Check } from '../../engine/check.ts';
import * as all from './all.ts';

export const logChecks: readonly Check[] = Object.values(all);
