import { t } from '../../base/localize.ts';
import type { HostComponent, NamedPath } from '../../model/host.ts';

/** A file that a component names, and cannot read. */
export interface Use {
	readonly one: HostComponent;
	readonly named: NamedPath;
	readonly path: string;
	readonly because: string;
	readonly isUnmounted: boolean;
}

export function problemOf(one: HostComponent, named: NamedPath): Use | undefined {
	const { namedBy, path, found, type = '' } = named;
	if (path === undefined) {
		// The file can also be part of the image.
		const value = one.flags[namedBy] ?? '';
		const because = t('{0} is not mounted into the container', value);
		const isNamedInLog = [...(one.log?.lines ?? []), ...(one.log?.previous ?? [])].some(line =>
			line.includes(`${value}: no such file`),
		);
		return isNamedInLog ? { one, named, path: value, because, isUnmounted: true } : undefined;
	}
	const use = (because: string): Use => ({ one, named, path, because, isUnmounted: false });
	if (namedBy.startsWith('volume ')) {
		const isWrong =
			(type.startsWith('File') && found === 'folder') || (type.startsWith('Dir') && found.endsWith('file'));
		if (isWrong) {
			return use(t('{0} is not of the type {1}, which its volume requires', path, type));
		}
		return found === 'nothing' && type !== '' && !type.endsWith('OrCreate')
			? use(t('{0} does not exist', path))
			: undefined;
	}
	// These create their kubeconfig and configuration at the start.
	if (['k3s', 'rke2'].includes(one.component) && namedBy !== 'program') {
		return undefined;
	}
	if (found === 'empty-file' && /cert|key|ca-?file|kubeconfig/.test(namedBy)) {
		return use(t('{0} is empty', path));
	}
	if (found === 'folder' && /file$|kubeconfig$/.test(namedBy)) {
		return use(t('{0} is a folder, not a file', path));
	}
	return found === 'nothing' ? use(t('{0} does not exist', path)) : undefined;
}
