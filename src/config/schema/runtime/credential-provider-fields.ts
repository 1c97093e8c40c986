import type { FieldShapes } from '../field-shape.ts';

const provider: FieldShapes = {
	name: 'string',
	apiVersion: 'string',
	matchImages: ['string'],
	defaultCacheDuration: 'Duration',
	args: ['string'],
	env: [{ name: 'string', value: 'string' }],
};

const tokenAttributes: FieldShapes = {
	serviceAccountTokenAudience: 'string',
	cacheType: 'string',
	requireServiceAccount: 'bool',
	requiredServiceAccountAnnotationKeys: ['string'],
	optionalServiceAccountAnnotationKeys: ['string'],
};

/** CredentialProviderConfig by API version. Source: the kubelet's `types.go` in Kubernetes 1.38. */
export const credentialProviderShapes: Readonly<Record<string, FieldShapes>> = {
	'kubelet.config.k8s.io/v1alpha1': { providers: [provider] },
	'kubelet.config.k8s.io/v1beta1': { providers: [provider] },
	'kubelet.config.k8s.io/v1': { providers: [{ ...provider, tokenAttributes }] },
};

/** Versions of the protocol between the kubelet and a plugin, newest first. */
export const pluginApiVersions: readonly string[] = ['v1', 'v1beta1', 'v1alpha1'].map(
	version => `credentialprovider.kubelet.k8s.io/${version}`,
);

export const cacheTypes: readonly string[] = ['Token', 'ServiceAccount'];
