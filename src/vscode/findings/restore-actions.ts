import { t } from '../../base/localize.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import { isBackupKey } from '../backups/backups.ts';
import { pageCommands } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import type { FindingAction } from './finding-action.ts';

/** For a cause whose object is missing in the cluster of a context. */
export function restoreActions({ source }: SessionRun, { steps }: ExplainedCause): FindingAction[] {
	const missing = steps.find(step => step.missingObject)?.missingObject;
	if (!missing || source.kind !== 'kubernetes' || isBackupKey(source.key)) {
		return [];
	}
	const args = [source.key, missing.kind, missing.name];
	return [{ title: t('Restore This Object…'), command: pageCommands.restoreObject, args }];
}
