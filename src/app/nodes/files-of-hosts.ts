import { findHostFileErrors } from '../../config/lint/file-errors.ts';
import { placeFindings } from '../../config/lint/place.ts';
import { manifestSetOf, parseFile } from '../../config/parse/index.ts';
import type { CheckSettings } from '../../engine/check.ts';
import type { Report } from '../../engine/report.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { withHostLocations } from '../../host/host-files.ts';
import type { FileErrors } from '../../model/derived-facts.ts';
import { hostFileName, type HostReply } from '../../model/host.ts';
import { dropForeignLines } from './foreign-lines.ts';

export interface FilesOfHosts {
	/** One entry for each host. */
	errors(settings: CheckSettings, now: number): FileErrors[];
	/** Finds the anchors of a report in these files. */
	place(report: Report): Report;
}

export function parseFilesOfHosts(hosts: readonly HostReply[]): FilesOfHosts {
	const files = machinesOf(hosts).map(machine =>
		machine.state.files.map(({ path, text }) => parseFile({ path: hostFileName(machine, path), text })),
	);
	const isSaved = machinesOf(hosts).some(({ state }) => state.isSaved);
	return {
		errors: (settings, now) => files.map(own => findHostFileErrors(own, settings, now)),
		place: report => {
			const placed = placeFindings(report, manifestSetOf(files.flat()), isSaved || undefined);
			return withHostLocations(dropForeignLines(placed, report, machinesOf(hosts)), report, { hosts });
		},
	};
}
