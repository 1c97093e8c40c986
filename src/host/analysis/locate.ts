import type { Location } from '../../model/finding.ts';
import { hostFileName } from '../../model/host.ts';
import { findSetting, type Machine, type Place } from './machine.ts';

export function locateOn(machine: Machine, place: Place | undefined): Location | undefined {
	const file = machine.state.files.find(({ path }) => path === place?.path);
	const found = place && file && findSetting(file.text, place.text);
	return (
		found && {
			file: hostFileName(machine, place.path),
			...found,
			endLine: found.line,
			endColumn: found.column + place.text.length,
		}
	);
}
