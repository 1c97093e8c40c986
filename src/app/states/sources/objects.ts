import type { StateSource } from '../state-source.ts';
import { describeObject } from './object-differences.ts';
import { readObjectGroups } from './object-items.ts';
import { proposeObjectPutBack } from './object-put-back.ts';
import { relateObjects } from './object-relations.ts';
import { listRevisions } from './object-revisions.ts';

/** What an API server shows. */
export const objectStates: StateSource = {
	name: 'objects',
	readGroups: readObjectGroups,
	listRevisions,
	describe: describeObject,
	relate: relateObjects,
	proposePutBack: proposeObjectPutBack,
};
