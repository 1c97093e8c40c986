import type { Cause } from '../engine/cause.ts';
import knownProblem from './components/known-problem.ts';
import memberExits from './components/member-exits.ts';
import peersLost from './network/peers-lost.ts';
import peersUnreachable from './network/peers-unreachable.ts';
import processEnded from './components/process-ended.ts';

/** Causes that can be found from logs alone. */
export const logCauses: readonly Cause[] = [memberExits, peersUnreachable, peersLost, processEnded, knownProblem];
