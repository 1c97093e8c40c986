import { ExpectedError } from '../../base/errors.ts';
import { canonicalHost, isNamed } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { certificateOf, findServingFile } from '../../host/changes/kubeadm-files.ts';
import type { NodeInCluster } from '../../host/changes/kubeadm-settings.ts';
import { remakeCredentials } from '../../host/changes/remake-credentials.ts';
import type { CredentialChange } from '../../model/changes/machine-change.ts';
import type { Settings } from './settings.ts';

export interface NewCertificate {
	/** Missing if the node keeps its certificate. */
	readonly change?: CredentialChange;
	/** It lacks a name of the configuration, and cannot be issued. */
	readonly isSkipped?: true;
	readonly notes: readonly string[];
}

/**
 * The certificate of the API server on a node, with the SANs that it has and those of the wanted ClusterConfiguration. It loses
 * none, because nothing shows which ones clients use. Throws `ExpectedError` if kubeadm cannot sign it there.
 */
export function planCertificate(node: NodeInCluster, old: Settings, wanted: Settings): NewCertificate {
	const { name, state } = node.machine;
	const file = findServingFile(state);
	const present = (file && certificateOf(file, state)?.certificate?.names.map(canonicalHost)) ?? [];
	const [before, after] = [listNames(old), listNames(wanted)];
	const added = after.filter(each => !isNamed(each, present));
	const dropped = before.filter(each => present.includes(each) && !after.includes(each));
	const notes =
		dropped.length > 0
			? [t('The certificates stay valid for {0}, so that no client is locked out.', allNamesOf(dropped))]
			: [];
	if (added.length === 0) {
		return { notes };
	}
	const remade = file && present.length > 0 ? remakeCredentials(file, node) : undefined;
	if (!remade) {
		const reason = t(
			"Quorum cannot issue a certificate for the API server on {0}. That needs {1}, the key of the cluster's CA, and a correct clock.",
			name,
			file?.paths[0] ?? '',
		);
		// A name that the node has only missed must not block all other changes.
		if (added.every(each => before.includes(each))) {
			return { isSkipped: true, notes: [...notes, reason] };
		}
		throw new ExpectedError(reason);
	}
	const [algorithm, validity] = ['encryptionAlgorithm', 'certificateValidityPeriod'].map(key => wanted.get(key)?.value);
	const settings = {
		...remade.settings,
		names: [...present, ...added],
		...(typeof algorithm === 'string' && { algorithm }),
		...(typeof validity === 'string' && { validity }),
	};
	const note = t('The API servers get a new certificate that is also valid for {0}.', allNamesOf(added));
	return { change: { ...remade, settings }, notes: [...notes, note] };
}

function listNames(cluster: Settings): string[] {
	return [cluster.get('apiServer.certSANs')?.value ?? []].flat().map(name => canonicalHost(String(name)));
}
