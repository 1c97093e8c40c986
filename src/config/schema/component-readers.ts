import type { Surroundings } from '../analysis/config-check.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { kubernetesOf } from './targets.ts';

/** The program that reads a component's configuration in a file. */
export type ComponentReader = 'kubeadm' | 'component' | 'nobody';

const known = new WeakMap<readonly ConfigDocument[], ComponentReader>();

/**
 * `kubeadm init` parses configurations of the kubelet and kube-proxy strictly; other commands ignore them. In separate
 * files, the components read them and only warn about unknown fields. For other kinds, the bundle is not read, so that
 * cached results stay valid.
 */
export function componentReaderOf({ kind }: ConfigDocument, around: Surroundings): ComponentReader {
	if (kind === 'kubelet/CredentialProviderConfig') {
		// Since 1.32, the kubelet parses this kind as strictly as kubeadm does.
		return kubernetesOf(around.bundle, around.targets).version.minor < 32 ? 'component' : 'kubeadm';
	}
	if (!/^kube(?:let|proxy)\//.test(kind)) {
		return 'kubeadm';
	}
	const { bundle } = around;
	const reader = known.get(bundle) ?? readerIn(bundle);
	known.set(bundle, reader);
	return reader;
}

function readerIn(bundle: readonly ConfigDocument[]): ComponentReader {
	const has = (pattern: RegExp) => bundle.some(({ kind }) => pattern.test(kind));
	return has(/^kubeadm\/(?:Init|Cluster)Configuration/) ? 'kubeadm' : has(/^kubeadm\//) ? 'nobody' : 'component';
}
