import { sentences } from '../../../base/localize.ts';

/** Fields of a CredentialProviderConfig. */
export const credentialProviderFields = sentences({
	providers: 'Plugins that get credentials for image pulls. The kubelet asks each one whose patterns match the image.',
	'providers.name': 'File name of the plugin in the folder of --image-credential-provider-bin-dir',
	'providers.apiVersion': 'Version of the request to the plugin. The plugin must reply with the same version.',
	matchImages:
		'Registries that this plugin is for. A * stands for one part of the host name. The port must be equal, and the path is a prefix without wildcards.',
	defaultCacheDuration: 'How long the kubelet caches credentials if the plugin does not set a duration',
	args: 'Arguments for the plugin',
	env: 'Environment variables for the plugin, in addition to those of the kubelet',
	'env.name': 'Name of the environment variable',
	'env.value': 'Value of the environment variable',
	tokenAttributes: "Send a token of the pod's service account to the plugin. Enabled by default since Kubernetes 1.34.",
	serviceAccountTokenAudience: 'Audience of the token that the plugin gets',
	cacheType: 'Whether credentials are cached for each token or for each service account',
	requireServiceAccount: 'Call the plugin only for pods with a service account. Static pods have none.',
	requiredServiceAccountAnnotationKeys:
		'Annotations of the service account that are sent to the plugin. If one is missing, the plugin is not called.',
	optionalServiceAccountAnnotationKeys: 'Annotations of the service account that are sent to the plugin if they exist',
});
