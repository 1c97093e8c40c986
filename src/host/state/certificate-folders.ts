import type { HostComponent } from '../../model/host.ts';
import { usualCertificatesDir } from '../analysis/certificates.ts';
import type { HostFacts } from '../host-facts.ts';

/** The files in kubeadm's `certificatesDir` that the API server and the controller manager always have flags for. */
const ofKubeadm = /\/(?:ca|front-proxy-(?:ca|client)|apiserver(?:-kubelet-client)?|sa)\.(?:crt|key|pub)$/;

/**
 * kubeadm's `certificatesDir`, followed by the links to it that matter. Most flags of each component decide, because one can be
 * wrong. Undefined if it is only the default, or if the components use different folders.
 */
export function readCertificateFolders(facts: HostFacts, components: readonly HostComponent[]): string[] | undefined {
	const named = components
		.filter(({ component }) => component === 'kube-apiserver' || component === 'kube-controller-manager')
		.map(rankFolders);
	const main = named.flatMap(([first]) => first ?? []);
	const all = [...new Set([...named.flat(), usualCertificatesDir])];
	if (all.length === 1) {
		return undefined;
	}
	const resolved = new Map(all.map(folder => [folder, facts.ask('resolved', folder)?.trim() || folder]));
	const same = all.filter(folder => resolved.get(folder) === resolved.get(main[0] ?? ''));
	const isAgreed = main.every(folder => same.includes(folder));
	return isAgreed && same.some(folder => folder !== usualCertificatesDir) ? same : undefined;
}

/** The one with most files first. */
function rankFolders({ paths }: HostComponent): string[] {
	const folders = paths.flatMap(({ namedBy, path = '', found }) =>
		found === 'file' && ofKubeadm.test(path) && !namedBy.startsWith('etcd-') ? path.replace(ofKubeadm, '') : [],
	);
	const groups = [...Map.groupBy(folders, folder => folder)];
	return groups.toSorted(([, a], [, b]) => b.length - a.length).map(([folder]) => folder);
}
