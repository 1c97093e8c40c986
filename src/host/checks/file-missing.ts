import { t } from '../../base/localize.ts';
import type { HostComponent, NamedPath } from '../../model/host.ts';
import { hostCheck } from '../analysis/fault.ts';
import { placeIn, placeOfFlag } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { folderOf } from '../paths.ts';

/** A component does not start without the files that its flags name. A container sees only the folders that its manifest mounts. */
export default hostCheck({
	id: 'host/file-missing',
	title: 'File of a component is missing',
	remedy: 'Restore the file, or correct its path.',
	severity: 'warning',
	layer: 'setup',
	reads: ['files'],
	*faults(machine) {
		const { name, state } = machine;
		const uses = state.components.flatMap(one => one.paths.flatMap(named => problemOf(one, named) ?? []));
		// One missing folder is one fault, and so is a file that several flags name.
		for (const alike of Map.groupBy(uses, ({ path, isUnmounted }) => `${isUnmounted} ${folderOf(path)}`).values()) {
			const [first] = alike;
			if (!first) {
				continue;
			}
			const { one, named, because, path, isUnmounted } = first;
			const others = [...new Set(alike.map(each => each.path))].slice(1);
			const text = isUnmounted
				? t('Add a hostPath volume and a volume mount for {0} to the manifest.', path)
				: named.type === 'Directory' && !/etcd|\/pki\b/.test(path)
					? t('Correct the path, or mount the disk of {0}. If the folder is new, create it.', path)
					: t(
							'Restore {0} from a backup, or correct the path. Do not create a new CA or service account key: the other nodes need the old one.',
							path,
						);
			yield {
				message: t('{0} on {1}: {2}.', one.component, name, because),
				because,
				evidence: others.length > 0 ? [t('Also: {0}.', others.join(', '))] : [],
				place: placeOfFlag(one, state, named.namedBy) ?? placeIn(one, state, `path: ${path}`, path),
				breaks: alike.map(each => each.one),
				files: [path, ...others],
				// An empty key matches no certificate.
				...(named.found === 'empty-file' &&
					named.namedBy.includes('key') && { explains: ['host/certificate-unusable'] }),
				steps: [byHand(machine, state.distribution === 'kubeadm' && isNeverJoined(path) ? neverJoined() : text)],
			};
		}
	},
});

interface Use {
	readonly one: HostComponent;
	readonly named: NamedPath;
	readonly path: string;
	readonly because: string;
	readonly isUnmounted: boolean;
}

function problemOf(one: HostComponent, named: NamedPath): Use | undefined {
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

function isNeverJoined(path: string): boolean {
	return path === '/var/lib/kubelet/config.yaml';
}

function neverJoined(): string {
	return t(
		'If this node was in a cluster, copy the file from another node. On a new node, `kubeadm init` or `kubeadm join` creates it.',
	);
}
