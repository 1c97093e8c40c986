import type { Cause } from '../../engine/cause.ts';
import { settleTies } from '../../engine/ties.ts';
import * as all from './all.ts';
import { etcdTies } from './ties.ts';

/** Causes of etcd problems. */
export const causes: readonly Cause[] = settleTies(Object.values(all).flat(), etcdTies);
