import type { DiskDamage, MemberDisk } from '../../model/disk-facts.ts';
import { diskLabel, diskSubject } from './disks.ts';
import type { Problem } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';

/** Maximum number of reported problems per file; the first ones show where the damage begins. */
const maxProblems = 10;

export function* damageProblems(disk: MemberDisk, isMeant: (damage: DiskDamage) => boolean): Generator<Problem> {
	const meant = disk.damages.kept.filter(isMeant);
	for (const damage of meant.slice(0, maxProblems)) {
		yield {
			message: t('{0}: {1}: {2}', diskLabel(disk), placeOf(damage), damage.message),
			subject: diskSubject(disk),
			...(damage.atEnd && { severity: 'info' }),
		};
	}
	const more = meant.length - maxProblems + (meant.length > 0 ? disk.damages.count - disk.damages.kept.length : 0);
	if (more > 0) {
		yield { message: t('{0}: {1} more damaged locations.', diskLabel(disk), more), subject: diskSubject(disk) };
	}
}

function placeOf({ file, page, offset }: DiskDamage): string {
	const name = file.slice(file.lastIndexOf('/') + 1);
	return page === undefined ? t('{0}, offset {1}', name, offset) : t('{0}, page {1}, offset {2}', name, page, offset);
}
