import type { MachineWork } from '../../model/changes/machine-change.ts';

export const noWork: MachineWork = { files: [], accessOf: [], commands: [], undo: [] };

export function makePrivateFolder(path: string): string[] {
	return ['mkdir', '-m', '700', '-p', path];
}

export function writeLines(path: string, lines: readonly string[]): string[] {
	return ['sh', '-c', 'printf "%s\\n" "$@" >"$0"', path, ...lines];
}
