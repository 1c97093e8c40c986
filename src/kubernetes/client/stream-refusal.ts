import { t } from '../../base/localize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { ApiError } from './api-client.ts';

/**
 * Explains why a stream to a pod could not be opened, which says nothing about the member in it. A 403 may not be caused by
 * the user's permissions: with some patch releases of 1.33 to 1.36, the API server itself lacks access to the kubelet if
 * kubeadm did not create its role binding.
 */
export function forwardSilence(error: unknown, pod: string, subresource: 'portforward' | 'exec'): unknown {
	if (error instanceof ProbeError) {
		return new ProbeError('etcd', error.message, 'omitted');
	}
	if (!(error instanceof ApiError)) {
		return error;
	}
	if (isKubeletRefusal(error)) {
		return new ProbeError('etcd', kubeletRefusal(), 'omitted');
	}
	if (error.status === 403) {
		return new ProbeError(
			'etcd',
			t('Requires permission to create pods/{0} in namespace {1}.', subresource, pod.split('/')[0] ?? ''),
			'omitted',
		);
	}
	return new ProbeError('etcd', t('The API server could not connect to pod {0}: {1}', pod, error.message), 'omitted');
}

export function kubeletRefusal(): string {
	return t(
		'The kubelet rejects all requests from the API server because the ClusterRoleBinding kubeadm:apiserver-kubelet-client is missing. Bind the user kube-apiserver-kubelet-client to the ClusterRole system:kubelet-api-admin.',
	);
}

function isKubeletRefusal({ message }: ApiError): boolean {
	return /kube-apiserver-kubelet-client/.test(message) && /forbidden/i.test(message);
}
