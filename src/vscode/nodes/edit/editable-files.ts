import { t } from '../../../base/localize.ts';
import { filesOf, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import type { Location } from '../../../model/finding.ts';
import { hostFileName, type HostFile } from '../../../model/host.ts';
import { canChangeHosts } from '../../changes/can-change.ts';
import type { FindingAction } from '../../findings/finding-action.ts';
import type { SessionRun } from '../../session.ts';

export interface EditableFile {
	readonly run: SessionRun;
	readonly machine: Machine;
	readonly file: HostFile;
	/** As in the locations of the run. */
	readonly name: string;
}

export function listEditableFiles(run: SessionRun | undefined): EditableFile[] {
	if (!run || !canChangeHosts(run)) {
		return [];
	}
	return machinesOf(run.collected.facts.hosts ?? []).flatMap(machine =>
		machine.state.files
			.filter(file => isEditable(machine, file))
			.map(file => ({ run, machine, file, name: hostFileName(machine, file.path) })),
	);
}

export function findEditableFile(run: SessionRun | undefined, name: string): EditableFile | undefined {
	return listEditableFiles(run).find(each => each.name === name);
}

/** Other distributions generate these files, and would overwrite an edit. */
function isEditable({ state }: Machine, { use, path }: HostFile): boolean {
	if (state.distribution !== 'kubeadm' && state.distribution !== 'etcd') {
		return false;
	}
	const readers = state.components.filter(({ component }) => component === 'etcd' || component === 'kubelet');
	return use === 'manifest' || readers.some(each => filesOf(each, state).some(file => file.path === path));
}

/** None unless the location is in a file that can be edited on its host. */
export function listEditActions(
	run: SessionRun,
	location: Pick<Location, 'file' | 'line'> | undefined,
): FindingAction[] {
	const found = location && findEditableFile(run, location.file);
	if (!found) {
		return [];
	}
	const args = [run.source.key, found.name, location.line];
	return [{ title: t('Edit on {0}', found.machine.name), command: 'quorum.editNodeFile', args }];
}
