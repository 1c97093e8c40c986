import { join } from 'node:path';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';

/** The file of a plan in a part of the state folder. Throws if the ID could lead elsewhere. */
export function planFile(folder: string, part: string, id: string, extension: string): string {
	if (!/^[\w.-]+$/.test(id) || id.startsWith('.')) {
		throw new ExpectedError(t('"{0}" is not a valid plan ID.', id));
	}
	return join(folder, part, `${id}.${extension}`);
}
