import * as v from 'valibot';
import { number, text, type Infer } from '../base/schema.ts';

export type YamlPath = Infer<typeof path>;
export const path = v.array(v.union([text, number]));
