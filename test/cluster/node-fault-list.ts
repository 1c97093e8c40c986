import { startFaults, type NodeFault } from './node-fault-recipes.ts';

/** Each is a test in the lab, and has a recording that the unit tests replay. */
export const nodeFaults: readonly NodeFault[] = [...startFaults];
