import type { Cause } from '../engine/cause.ts';
import { settleTies } from '../engine/ties.ts';
import * as clusterApi from './cluster-api/all.ts';
import * as kubernetes from './all.ts';
import { clusterTies } from './ties.ts';

const all = [...Object.values(kubernetes), ...Object.values(clusterApi)].flat();

/** Causes found from Kubernetes facts. */
export const clusterCauses: readonly Cause[] = settleTies(all, clusterTies);
