import { remedies } from './remedies.ts';
import { rulesOf, type LogRule } from './rule.ts';
import { composed, onlyIf } from '../../procedures/remedy.ts';
import { howToRemove } from '../../procedures/member-remedies.ts';

/** Source: the phases of kubeadm 1.13 to 1.36. */
export const kubeadmRules: readonly LogRule[] = rulesOf(
	['kubeadm'],
	[
		{
			id: 'kubeadm-token-expired',
			pattern:
				/\bJWS sign\w+ (?:token )?in the cluster-info ConfigMap|token id .{0,20} is invalid for this cluster|failed to verify JWS signature/,
			because: 'the bootstrap token has expired, or does not exist in this cluster',
			remedy: remedies.newToken,
		},
		{
			id: 'kubeadm-ca-hash',
			pattern:
				/cluster CA found in cluster-info ConfigMap is invalid|none of the public keys .{0,200} are pinned|invalid discovery token CA certificate hash/i,
			because: '--discovery-token-ca-cert-hash is not the hash of the CA of this cluster',
			remedy: remedies.newToken,
		},
		{
			id: 'kubeadm-join-incomplete',
			pattern:
				/discovery\.bootstrapToken: |bootstrapToken or file must be set|the bootstrap token .{0,60}(?:was not of the form|is invalid)|accepts at most 1 arg/,
			because: 'the join command is incomplete, or was changed when it was copied',
			remedy: remedies.newToken,
		},
		{
			id: 'kubeadm-cluster-info-denied',
			pattern: /configmaps "cluster-info" is forbidden/,
			layer: 'api-server',
			because: 'a joining node may not read the ConfigMap cluster-info',
			remedy:
				'Check that `kubeadm init` completed, and that the API server allows anonymous requests. If it must not, join with --discovery-file.',
		},
		{
			id: 'kubeadm-certificates-gone',
			pattern: /"kubeadm-certs" (?:is forbidden|(?:was )?not found)/,
			because: 'the certificates were not uploaded for this join, or the upload has expired',
			remedy: remedies.uploadCertificates,
		},
		{
			id: 'kubeadm-certificate-key',
			pattern: /error decoding (?:secret data with provided key|certificate key)/,
			because: '--certificate-key is not the key of the uploaded certificates',
			remedy: remedies.uploadCertificates,
		},
		{
			id: 'kubeadm-certificates-incomplete',
			pattern: /the Secret does not include the required certificate or key - name: ([\w.-]+)/,
			because:
				'the Secret kubeadm-certs lacks {1}, as happens after an upload without the configuration of the cluster',
			remedy: remedies.uploadCertificates,
		},
		{
			id: 'kubeadm-no-endpoint',
			pattern: /doesn't have a stable controlPlaneEndpoint/,
			because: 'the cluster was created without controlPlaneEndpoint',
			remedy:
				'Set up a load balancer or a DNS name for the API server, and add it to the SANs of its certificate. Then set controlPlaneEndpoint in the ConfigMap kubeadm-config, and the server in cluster-info and the kubeconfigs.',
		},
		{
			id: 'kubeadm-shared-certificates',
			pattern: /failure loading (?:certificate|key) for (?:CA|service account|front-proxy CA|etcd CA)/,
			because: 'this node does not have the CA files of the cluster',
			remedy: remedies.uploadCertificates,
		},
		{
			id: 'kubeadm-node-exists',
			pattern: /a Node with name "([^"]+)" and status "Ready" already exists/,
			because: 'the cluster already has a ready node named {1}',
			remedy: 'Give this machine a unique host name, or join with --node-name.',
		},
		{
			id: 'kubeadm-etcd-member-down',
			pattern: /etcd cluster is not healthy|error syncing endpoints with etc/,
			layer: 'etcd',
			target: 'etcd',
			because: 'an etcd member is not responding to {0}',
			remedy: composed(
				'Run `quorum diagnose` on the node of that member, and check that port 2379 is open.',
				onlyIf(
					'Compare `etcdctl member list` with the nodes. Continue only if a node was deleted or reset and is still a member.',
					howToRemove,
				),
			),
		},
		{
			id: 'kubeadm-certificate-expired',
			pattern: /the certificate has expired(?:: NotBefore|$)| UTC +<invalid> /,
			because: 'a certificate on this node has expired',
			remedy: remedies.renewAll,
		},
		{
			id: 'kubeadm-stale-files',
			pattern:
				/a kubeconfig file "(?<path>[^"]+)" exists already but has got the wrong|certificate (\S+) is (?:invalid|not signed by corresponding CA)/,
			target: 'file',
			because: 'the existing {1} does not match the configuration of {0}',
			remedy:
				'Check the address and the names in the configuration. If they are right, back up /etc/kubernetes, move this file and its key aside, and run the command again. Keep the CA files.',
		},
		{
			id: 'kubeadm-version-skipped',
			pattern:
				/only supports deploying clusters with the control plane version >= v?(\d+\.\d+)\S* Current version: (\S+)/,
			because: 'this kubeadm needs Kubernetes {1} or later, but the version is {2}',
			remedy:
				'Install the kubeadm of the minor version that you want to run. Upgrade a cluster by one minor version at a time: do not skip one.',
		},
		{
			id: 'kubeadm-version-too-high',
			pattern:
				/Specified version to upgrade to "([^"]+)" is (?:too high|higher than the kubeadm|at least one minor release higher)/,
			because: 'this kubeadm cannot upgrade the cluster to {1}',
			remedy:
				'Install the kubeadm of the minor version that you want to run. Upgrade a cluster by one minor version at a time: do not skip one.',
		},
		{
			id: 'kubeadm-old-kubelets',
			pattern: /There are kubelets in this cluster that are too old/,
			layer: 'kubelet',
			because: 'some kubelets are too old for the new version',
			remedy: 'Find them with `kubectl get nodes`, and upgrade them first, one node at a time.',
		},
		{
			id: 'kubeadm-old-config',
			pattern:
				/your configuration file uses an old API spec: "([^"]+)"|no kind "\w+" is registered for version "(kubeadm[^"]+)"/,
			because: 'this kubeadm does not read the API version {1}',
			remedy:
				'Convert the file with `kubeadm config migrate --old-config FILE`, with a kubeadm that still reads this version.',
		},
		{
			id: 'kubeadm-mixed-arguments',
			pattern: /can not mix '--config' with arguments (\[.*\])/,
			because: '--config cannot be combined with {1}',
			remedy: 'Move these settings into the configuration file.',
		},
		{
			id: 'kubeadm-config-invalid',
			pattern:
				/^(?:error: )?\[?((?:networking|apiServer|etcd|nodeRegistration|localAPIEndpoint|discovery|controlPlaneEndpoint|podSubnet|serviceSubnet|name)[\w.]*: (?:Invalid|Required) value.*)|(invalid configuration for GroupVersionKind.*|cannot use "[^"]*" as the bind address.*)/,
			because: '{0} does not accept its configuration: {1}',
			remedy: remedies.correctFile,
		},
		{
			id: 'kubeadm-node-unregistered',
			pattern:
				/(?:error (?:writing|uploading) Crisocket|phase (?:mark-control-plane|upload-config\/kubelet)|failed to get node registration).{0,200}(?:nodes "[^"]+" not found|timed out waiting)/i,
			layer: 'kubelet',
			target: 'kubelet',
			kind: 'symptom',
			because: 'the kubelet has not registered a node with the name that {0} expects',
			remedy:
				'Compare the host name and --node-name with `kubectl get nodes`. Then read `journalctl -u kubelet`: credentials of an earlier cluster in /etc/kubernetes or /var/lib/kubelet/pki also prevent it.',
		},
		{
			id: 'kubeadm-kubelet-down',
			pattern: /kubelet (?:isn't running or healthy|is not healthy after)|(?<!Waiting for .{1,60}):10248\/healthz/,
			layer: 'kubelet',
			target: 'kubelet',
			kind: 'symptom',
			because: 'the kubelet does not start',
			remedy:
				'Its log has the reason: run `quorum diagnose` as root on this node, or inspect the output of `journalctl -u kubelet`. Frequent reasons are swap, a cgroup driver that differs from that of the container runtime, and a removed flag.',
		},
		{
			id: 'kubeadm-upgrade-pod',
			pattern: /static Pod hash for component ([\w-]+) on Node (\S+) did not change/,
			layer: 'kubelet',
			kind: 'symptom',
			because: 'the kubelet on {2} did not start the new {1} in time',
			remedy:
				'Run `quorum diagnose` as root on this node. Check for a second manifest of {1} in the manifest folder, and for a slow image pull. kubeadm keeps the previous files in /etc/kubernetes/tmp.',
		},
		{
			id: 'kubeadm-upgrade-rolled-back',
			pattern: /couldn't upgrade control plane/,
			layer: 'api-server',
			target: 'api-server',
			kind: 'vague',
			because: 'the upgraded control plane did not become healthy, and this output does not show why',
			remedy:
				'Do not reset this node, and upgrade no other one. Run `quorum diagnose` as root on it. kubeadm keeps the previous files in /etc/kubernetes/tmp.',
		},
		{
			id: 'kubeadm-control-plane-down',
			pattern: /phase wait-control-plane|API server is not healthy after|failed while waiting for the control plane/,
			layer: 'api-server',
			target: 'api-server',
			kind: 'vague',
			because: 'the control plane did not become healthy, and this output does not show why',
			remedy:
				'Run `quorum diagnose` as root on this node, before you reset it. Frequent reasons are a sandbox image that cannot be pulled, different cgroup drivers, and an advertise address or control plane endpoint that does not lead to this node.',
		},
		{
			id: 'kubeadm-discovery',
			pattern: /couldn't validate the identity of the API Server|failed to request (?:the )?cluster.info/i,
			layer: 'api-server',
			target: 'api-server',
			kind: 'vague',
			because: '{0} got no valid response from the API server',
			remedy:
				'Check the address in the join command, and the firewall to that port. Run the command with --v=5 to see each error. If the API server responds, create a new token with `kubeadm token create --print-join-command`.',
		},
	],
);
