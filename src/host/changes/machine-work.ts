import { folderOf, pathIn } from '../../base/host-paths.ts';
import type {
	AccessChange,
	KernelChange,
	MachineChange,
	MachineWork,
	ManifestChange,
	RouteChange,
	ServiceChange,
} from '../../model/changes/machine-change.ts';
import { installAuthority, installCertificate } from './certificate-work.ts';
import { remakeWithKubeadm } from './kubeadm-work.ts';
import { makePrivateFolder, noWork, writeLines } from './work-commands.ts';

export function workOf(change: MachineChange): MachineWork {
	switch (change.kind) {
		case 'set-access':
			return setAccess(change);
		case 'move-manifests':
			return moveManifests(change);
		case 'run-service':
			return runService(change);
		case 'set-kernel-parameter':
			return setKernelParameter(change);
		case 'remake-credentials':
			return remakeWithKubeadm(change);
		case 'restore-authority':
			return installAuthority(change);
		case 'restore-certificate':
			return installCertificate(change);
		case 'set-route':
			return setRoute(change);
	}
}

/** Whether someone has probably made the present state on purpose, so that only a person may approve the change. */
export function mayBeOnPurpose(change: MachineChange): boolean {
	if (change.kind === 'move-manifests') {
		return change.isReturn === true;
	}
	if (change.kind !== 'run-service' || !change.turnedOff) {
		return false;
	}
	const hasData = change.components.some(component => ['etcd', 'k3s', 'rke2'].includes(component));
	return hasData || change.turnedOff.state === 'masked';
}

function setAccess({ path, owner, group, mode, isRecursive }: AccessChange): MachineWork {
	const depth = isRecursive ? ['-R'] : [];
	const commands = [
		...(owner === undefined ? [] : [['chown', ...depth, owner, path]]),
		...(group === undefined ? [] : [['chgrp', ...depth, group, path]]),
		...(mode === undefined ? [] : [['chmod', ...depth, mode, path]]),
	];
	return { ...noWork, accessOf: [path], commands };
}

function moveManifests({ paths, into, isReturn }: ManifestChange): MachineWork {
	return {
		...noWork,
		files: [...paths, ...paths.map(path => pathIn(into, path))],
		commands: [...(isReturn ? [] : [makePrivateFolder(into)]), ['mv', '-n', '--', ...paths, into]],
	};
}

function runService({ pid, turnedOff }: ServiceChange): MachineWork {
	if (pid !== undefined) {
		return { ...noWork, commands: [['kill', '-CONT', String(pid)]] };
	}
	if (!turnedOff) {
		return noWork;
	}
	const systemctl = (verb: string): string[] => ['systemctl', verb, turnedOff.unit];
	return turnedOff.state === 'masked'
		? { ...noWork, commands: ['unmask', 'enable'].map(systemctl), undo: ['disable', 'mask'].map(systemctl) }
		: { ...noWork, commands: [systemctl('enable')], undo: [systemctl('disable')] };
}

function setKernelParameter({ name, value, was, wrongFiles = [], newFile }: KernelChange): MachineWork {
	// sysctl.d(5) allows slashes for the dots, and a dash before the name.
	const correction = `s,^([[:space:]]*-?${name.replaceAll('.', '[./]')}[[:space:]]*=[[:space:]]*).*,\\1${value},`;
	const commands = [
		['sysctl', '-w', `${name}=${value}`],
		...wrongFiles.map(path => ['sed', '-i', '-E', correction, path]),
		...(newFile === undefined ? [] : [['mkdir', '-p', folderOf(newFile)], writeLines(newFile, [`${name} = ${value}`])]),
	];
	return {
		...noWork,
		files: newFile === undefined ? wrongFiles : [...wrongFiles, newFile],
		commands,
		undo: [['sysctl', '-w', `${name}=${was}`]],
	};
}

function setRoute({ action, route }: RouteChange): MachineWork {
	const opposite = action === 'add' ? 'del' : 'add';
	// The network plugin can have done that meanwhile.
	const undo = ['sh', '-c', '"$@" || :', 'sh', 'ip', 'route', opposite, ...route];
	return { ...noWork, commands: [['ip', 'route', action, ...route]], undo: [undo] };
}
