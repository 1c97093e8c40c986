import type { FieldShapes } from './field-shape.ts';

const keys: FieldShapes = { keys: [{ name: 'string', secret: 'string' }] };

const encryption: FieldShapes = {
	resources: [
		{
			resources: ['string'],
			providers: [
				{
					aesgcm: keys,
					aescbc: keys,
					secretbox: keys,
					identity: {},
					kms: { apiVersion: 'string', name: 'string', cachesize: 'int32', endpoint: 'string', timeout: 'Duration' },
				},
			],
		},
	],
};

const tracing: FieldShapes = { endpoint: 'string', samplingRatePerMillion: 'int32' };

const admission: FieldShapes = { plugins: [{ name: 'string', path: 'string', configuration: 'any' }] };

const claim: FieldShapes = { claim: 'string', expression: 'string' };
const prefixed: FieldShapes = { ...claim, prefix: 'string' };

const authentication: FieldShapes = {
	jwt: [
		{
			issuer: {
				url: 'string',
				discoveryURL: 'string',
				certificateAuthority: 'string',
				audiences: ['string'],
				audienceMatchPolicy: 'string',
				egressSelectorType: 'string',
			},
			claimValidationRules: [{ ...claim, requiredValue: 'string', message: 'string' }],
			claimMappings: {
				username: prefixed,
				groups: prefixed,
				uid: claim,
				extra: [{ key: 'string', valueExpression: 'string' }],
			},
			userValidationRules: [{ expression: 'string', message: 'string' }],
		},
	],
	anonymous: { enabled: 'bool', conditions: [{ path: 'string' }] },
};

const authorization: FieldShapes = {
	authorizers: [
		{
			type: 'string',
			name: 'string',
			webhook: {
				authorizedTTL: 'Duration',
				cacheAuthorizedRequests: 'bool',
				unauthorizedTTL: 'Duration',
				cacheUnauthorizedRequests: 'bool',
				timeout: 'Duration',
				subjectAccessReviewVersion: 'string',
				matchConditionSubjectAccessReviewVersion: 'string',
				failurePolicy: 'string',
				connectionInfo: { type: 'string', kubeConfigFile: 'string' },
				matchConditions: [{ expression: 'string' }],
				conditionsReview: { version: 'string', kubeConfigContextName: 'string' },
			},
		},
	],
};

const omission: FieldShapes = { omitStages: ['string'], omitManagedFields: 'bool' };

const audit: FieldShapes = {
	metadata: 'any',
	...omission,
	rules: [
		{
			level: 'string',
			users: ['string'],
			userGroups: ['string'],
			verbs: ['string'],
			resources: [{ group: 'string', resources: ['string'], resourceNames: ['string'] }],
			namespaces: ['string'],
			nonResourceURLs: ['string'],
			...omission,
		},
	],
};

const level: FieldShapes = Object.fromEntries(
	['enforce', 'audit', 'warn'].flatMap(name => [
		[name, 'string'],
		[`${name}-version`, 'string'],
	]),
);

const podSecurity: FieldShapes = {
	defaults: level,
	exemptions: { usernames: ['string'], namespaces: ['string'], runtimeClasses: ['string'] },
};

const plugins: FieldShapes = {
	enabled: [{ name: 'string', weight: 'int32' }],
	disabled: [{ name: 'string', weight: 'int32' }],
};

const scheduler: FieldShapes = {
	parallelism: 'int32',
	leaderElection: {
		leaderElect: 'bool',
		leaseDuration: 'Duration',
		renewDeadline: 'Duration',
		retryPeriod: 'Duration',
		resourceLock: 'string',
		resourceName: 'string',
		resourceNamespace: 'string',
	},
	clientConnection: {
		kubeconfig: 'string',
		acceptContentTypes: 'string',
		contentType: 'string',
		qps: 'float64',
		burst: 'int32',
	},
	enableProfiling: 'bool',
	enableContentionProfiling: 'bool',
	percentageOfNodesToScore: 'int32',
	percentageOfPlacementsToScore: 'int32',
	podInitialBackoffSeconds: 'int64',
	podMaxBackoffSeconds: 'int64',
	profiles: [
		{
			schedulerName: 'string',
			percentageOfNodesToScore: 'int32',
			percentageOfPlacementsToScore: 'int32',
			plugins: Object.fromEntries(
				(
					'preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind postBind ' +
					'multiPoint placementGenerate placementScore placementFeasible podGroupPostFilter'
				)
					.split(' ')
					.map(point => [point, plugins]),
			),
			pluginConfig: [{ name: 'string', args: 'any' }],
		},
	],
	extenders: ['any'],
	delayCacheUntilActive: 'bool',
};

/** Configuration files of the API server and the scheduler. Source: their `types.go` in Kubernetes 1.38. */
export const apiServerTables: Readonly<Record<string, Readonly<Record<string, FieldShapes>>>> = {
	'apiserver.config.k8s.io/v1alpha1': {
		AdmissionConfiguration: admission,
		AuthenticationConfiguration: authentication,
		AuthorizationConfiguration: authorization,
		TracingConfiguration: tracing,
	},
	'apiserver.config.k8s.io/v1beta1': {
		AuthenticationConfiguration: authentication,
		AuthorizationConfiguration: authorization,
		TracingConfiguration: tracing,
	},
	'apiserver.config.k8s.io/v1': {
		AdmissionConfiguration: admission,
		AuthenticationConfiguration: authentication,
		AuthorizationConfiguration: authorization,
		EncryptionConfiguration: encryption,
		TracingConfiguration: tracing,
		WebhookAdmissionConfiguration: { kubeConfigFile: 'string' },
	},
	'audit.k8s.io/v1': { Policy: audit },
	...Object.fromEntries(
		['v1alpha1', 'v1beta1', 'v1'].map(version => [
			`pod-security.admission.config.k8s.io/${version}`,
			{ PodSecurityConfiguration: podSecurity },
		]),
	),
	'kubescheduler.config.k8s.io/v1': { KubeSchedulerConfiguration: scheduler },
};
