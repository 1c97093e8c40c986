import * as v from 'valibot';
import type { Infer } from '../../base/schema.ts';
import { fileChangeShape } from './file-change.ts';
import { machineChangeShape } from './machine-change.ts';
import { objectChangeShape } from './object-change.ts';

/** A change whose values Quorum knows. The words, the commands and the plan of a step are all made from it. */
export type Change = Infer<typeof changeShape>;
export const changeShape = v.variant('kind', [fileChangeShape, machineChangeShape, objectChangeShape]);
