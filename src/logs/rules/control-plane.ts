import { t } from '../../base/localize.ts';
import { byInstallation, withKubeadm, ifKubeadm, composed } from '../../procedures/remedy.ts';
import { renewExpired } from '../../procedures/certificate-remedies.ts';
import { often } from './counting.ts';
import { withLint } from './file-remedy.ts';
import { inK3s } from './k3s.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';

const webhookFails: Explanation = {
	id: 'webhook-fails',
	components: ['kube-apiserver', 'kubectl', 'kubeadm', 'kube-controller-manager', 'capi'],
	layer: 'admission',
	target: 'webhook',
	counts: 'if-lasting',
	because: 'the admission webhook {1} fails, and requests that need it are rejected',
	remedy: 'Check the pods, the Service and the certificate of the webhook.',
};

const leaseLost = { layer: 'api-server', target: 'api-server', kind: 'symptom' } as const;

/** Source: messages of the API server, controller manager and scheduler 1.19 to 1.37. */
export const controlPlaneRules: readonly LogRule[] = rulesOf(
	['kube-apiserver'],
	[
		{
			pattern:
				/(?:Get|Post|Put|Patch) "https:\/\/[^"]+\/apis?\/[^"]*": .*(?:connection refused|no route to host|i\/o timeout|x509:)/,
			topic: 'api-server-unreachable',
			name: 'API server is not reachable',
			inError: true,
			often,
			isOverWhenReady: true,
		},
		{
			id: 'api-server-admission-plugin',
			pattern: /plugin "(\w+)" is unknown/,
			because: '{0} has no admission plugin {1}',
			unknownName: 'value',
			remedy: remedies.wrongValue,
		},
		{
			id: 'api-server-encryption-config',
			pattern: /encryption provider configuration file "?(?<path>[^\s",]+)"?[:,] (.*)/i,
			target: 'file',
			because: '{0} cannot use {1}: {2}',
			remedy: remedies.correctFile,
		},
		{
			id: 'api-server-encryption-invalid',
			pattern: /error while parsing file: \[?(resources\[\d+\][\w.[\]]{0,200}): /,
			because: '{0} cannot use its encryption configuration: {1} is invalid',
			remedy: withLint(command =>
				t(
					'Correct the file of --encryption-provider-config. `{0}` shows the line. Keep every key that has encrypted data, and use the same keys on all API servers.',
					command,
				),
			),
		},
		{
			id: 'api-server-audit-policy',
			pattern: /loading audit policy file: (?!failed to read)(.*)/,
			target: 'file',
			because: '{0} cannot use its audit policy: {1}',
			remedy: remedies.correctFile,
		},
		{
			pattern: / to transform key "([^"]+)/,
			topic: 'decryption-failing',
			name: 'unable to transform key …',
			inError: true,
			fields: ['error'],
			isOverWhenReady: true,
			id: 'api-server-cannot-decrypt',
			components: ['kube-apiserver', 'kubectl'],
			layer: 'api-server',
			because: 'the API server cannot decrypt {1}',
			remedy:
				'Add the key or provider that encrypted the objects to the EncryptionConfiguration of every API server again. Do not delete the objects.',
		},
		{
			id: 'api-server-etcd-certificate-expired',
			pattern: /Addr: "([^\s"]+:(?:2379|2382))\b.*x509: certificate has expired.{0,80} is after/,
			layer: 'setup',
			target: 'etcd',
			because: 'the certificate of etcd at {1} has expired',
			remedy: remedies.certificateExpired,
		},
		{
			id: 'api-server-client-expired',
			isOfClient: true,
			pattern: /Unable to authenticate the request.{0,200}certificate has expired(?!.{0,80} is before)/,
			layer: 'setup',
			counts: 'if-lasting',
			because: 'a client of the API server uses an expired certificate',
			remedy: withKubeadm(
				composed(ifKubeadm, 'Run `kubeadm certs check-expiration`, and check the client certificates of the kubelets.'),
				renewExpired,
			),
			variants: [
				{
					...inK3s,
					id: 'k3s-client-expired',
					isOfClient: true,
					layer: 'setup',
					counts: 'if-lasting',
					because: 'a client of the API server uses an expired certificate',
					remedy:
						'A restart of the service renews the certificates of its node. Restart it where they have expired: first on the servers, one at a time, and then on the agents. With several servers, restart one that works only while the cluster tolerates a failure. Copies of k3s.yaml or rke2.yaml are not renewed: copy the file again.',
				},
			],
		},
		{
			id: 'api-server-client-other-ca',
			isOfClient: true,
			pattern: /Unable to authenticate the request.{0,300}signed by unknown authority/,
			layer: 'controllers',
			counts: 'if-lasting',
			because: 'a client of the API server uses a certificate from another CA',
			remedy:
				'Check that --client-ca-file is the same on all control plane nodes. A node or kubeconfig of an earlier cluster at this address needs new credentials.',
		},
		{
			id: 'api-server-no-route',
			components: ['kube-apiserver', 'kubeadm'],
			pattern: /unable to select an IP from default routes|no default routes found in/,
			layer: 'host',
			because: '{0} cannot choose its address, because this host has no default route',
			remedy: 'Add a default route, or set the advertise address explicitly.',
		},
		{
			id: 'api-server-token-invalid',
			pattern:
				/Unable to authenticate the request.{0,100}invalid bearer token.{0,100}(?:cryptographic primitive|invalid signature)/,
			layer: 'controllers',
			counts: 'if-lasting',
			because: 'service account tokens are signed with a key that {0} does not have',
			remedy:
				'Check that sa.key and sa.pub are the same on all control plane nodes. If the key was changed, create the pods that use old tokens again.',
		},
		{
			id: 'api-server-hook',
			pattern: /PostStartHook "([^"]+)" failed/,
			layer: 'etcd',
			kind: 'vague',
			because: '{0} did not complete {1} in time',
			remedy: 'Check the latency of etcd, the CPU limit of the API server, and admission webhooks that do not respond.',
		},
		{
			pattern: /^Failed calling webhook, failing closed ([^\s:]+)/,
			topic: 'webhook-failing',
			name: 'Failed calling webhook, failing closed …',
			often,
			...webhookFails,
		},
		{
			pattern: /^(?!Failed calling webhook, failing open).{0,600}?failed calling (?:admission )?webhook "([^"]+)"/,
			...webhookFails,
		},
		{
			id: 'aggregated-api-down',
			components: ['kubectl', 'kube-controller-manager', 'kube-apiserver'],
			pattern:
				/(?:resource list for|complete list of server APIs:) ([\w.-]+\/v\w+): (?:the server is currently unable|stale GroupVersion)|\b(v\w{1,10}\.[\w.-]{1,100}) failed with: failing or missing response/,
			layer: 'admission',
			counts: 'if-lasting',
			because: 'the aggregated API {1} is not available',
			remedy:
				'Find its Service with `kubectl get apiservices`, and check the pods behind it and the network path from the API server.',
		},
		{
			id: 'lease-lost',
			components: ['kube-controller-manager', 'kube-scheduler', 'capi'],
			pattern: /leader ?election lost/i,
			...leaseLost,
			because: '{0} lost its lease, because the API server or etcd did not respond in time',
			remedy: composed(
				'Check the logs of kube-apiserver and etcd at this time. It restarts by itself.',
				byInstallation({
					usual: '',
					rancher:
						'With RKE2, these logs are in /var/log/pods. A slow disk is the usual reason: check it with `iostat -x 1`. With several servers, check that most of them run.',
				}),
			),
			// The datastore of these is in the same log.
			variants: [
				{
					...leaseLost,
					...inK3s,
					id: 'lease-lost-with-slow-sql',
					withLine: /^Slow SQL\b/,
					because: '{0} lost its lease, and its SQL datastore is slow',
					remedy: remedies.slowDatastore,
				},
				{
					...leaseLost,
					...inK3s,
					id: 'lease-lost-with-slow-disk',
					withLine: /^slow fdatasync/,
					because: '{0} lost its lease, and its disk is too slow for etcd',
					remedy:
						'Check the disk latency with `iostat -x 1`. Give etcd an SSD that it does not share with other busy programs.',
				},
			],
		},
		{
			id: 'node-cidr-outside',
			components: ['kube-controller-manager'],
			pattern: /cidr (\S{1,50}) is out the range of cluster cidr/i,
			layer: 'controllers',
			because: 'the pod CIDR {1} of a node is outside --cluster-cidr of {0}',
			remedy:
				'If --cluster-cidr was changed, set it to a range that contains spec.podCIDR of every node. If only this node is wrong, drain it, delete its Node and let it register again: spec.podCIDR cannot be changed.',
		},
		{
			id: 'node-cidrs-exhausted',
			components: ['kube-controller-manager'],
			pattern: /there are no remaining CIDRs left to allocate|mask size of cluster CIDR must be less/i,
			layer: 'controllers',
			because: '--cluster-cidr of {0} has no room for the pod CIDR of another node',
			remedy:
				'Set --cluster-cidr to a range that contains spec.podCIDR of every node and has room for new ones. Compare it with --node-cidr-mask-size.',
		},
		{ pattern: /^Version: v\d/, topic: 'normal', name: 'Version: v…', phase: 'start' },
		{ pattern: /^Serving securely on /, topic: 'normal', name: 'Serving securely on …', phase: 'ready' },
	],
);
