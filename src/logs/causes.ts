import type { Cause } from '../engine/cause.ts';
import knownProblem from './causes/known-problem.ts';
import memberExits from './causes/member-exits.ts';
import peersLost from './causes/peers-lost.ts';
import peersUnreachable from './causes/peers-unreachable.ts';
import processEnded from './causes/process-ended.ts';

/** Causes that can be found from logs alone. */
export const logCauses: readonly Cause[] = [memberExits, peersUnreachable, peersLost, processEnded, knownProblem];
