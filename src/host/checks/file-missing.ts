import { t } from '../../base/localize.ts';
import { hostCheck } from '../analysis/fault.ts';
import { problemOf } from '../analysis/file-problems.ts';
import { placeIn, placeOfFlag } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { folderOf } from '../paths.ts';

/** A component does not start without the files that its flags name. A container sees only the folders that its manifest mounts. */
export default hostCheck({
	id: 'host/file-missing',
	title: 'Required file is missing or empty',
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

function isNeverJoined(path: string): boolean {
	return path === '/var/lib/kubelet/config.yaml';
}

function neverJoined(): string {
	return t(
		'If this node was in a cluster, copy the file from another node. On a new node, `kubeadm init` or `kubeadm join` creates it.',
	);
}
