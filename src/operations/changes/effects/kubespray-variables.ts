// Source: Kubespray's templates for kubeadm-config.yaml, kubelet-config.yaml, kubelet.env and etcd.env.
import { argumentPlaces } from '../../../config/schema/argument-places.ts';

/** Settings, and their variable. In the variable, `$1` is the first group of the pattern, and each dash becomes an underscore. */
type Rule = readonly [setting: RegExp, variable: string];

const ofControlPlane: readonly Rule[] = [
	[/^--profiling$/, 'kube_profiling'],
	[/^--(tls-(?:min-version|cipher-suites))$/, '$1'],
];

const rules: Readonly<Record<string, readonly Rule[]>> = {
	'kube-apiserver': [
		...ofControlPlane,
		[/^apiServer\.certSANs$/, 'supplementary_addresses_in_ssl_keys'],
		[/^--audit-log-maxbackup$/, 'kubernetes_audit, audit_log_maxbackups'],
		[/^--(audit-(?:policy-file|log-(?:path|maxage|maxsize)))$/, 'kubernetes_audit, $1'],
		[/^--(audit-webhook-(?:config-file|mode|batch-max-(?:size|wait)))$/, 'kubernetes_audit_webhook, $1'],
		[/^--oidc-issuer-url$/, 'kube_oidc_auth, kube_oidc_url'],
		[/^--(oidc-(?:client-id|ca-file|(?:username|groups)-(?:claim|prefix)))$/, 'kube_oidc_auth, kube_$1'],
		[
			/^--((?:en|dis)able-admission-plugins|feature-gates|bind-address|request-timeout|etcd-compaction-interval|service-account-lookup|storage-backend)$/,
			'kube_apiserver_$1',
		],
		[/^--(anonymous-auth|runtime-config)$/, 'kube_api_$1'],
		[/^--default-(not-ready|unreachable)-toleration-seconds$/, 'kube_apiserver_pod_eviction_$1_timeout_seconds'],
		[/^--authorization-mode$/, 'authorization_modes'],
		[/^--enable-aggregator-routing$/, 'kube_api_aggregator_routing'],
		[/^--event-ttl$/, 'event_ttl_duration'],
		[/^--kubelet-certificate-authority$/, 'kubelet_rotate_server_certificates'],
		[/^--(kubelet-preferred-address-types)$/, '$1'],
		[/^--service-node-port-range$/, 'kube_apiserver_node_port_range'],
		[/^volume/, 'apiserver_extra_volumes'],
	],
	'kube-controller-manager': [
		...ofControlPlane,
		[/^--(feature-gates|node-monitor-(?:grace-)?period|terminated-pod-gc-threshold)$/, 'kube_controller_$1'],
		[/^--(bind-address|leader-elect-(?:lease-duration|renew-deadline))$/, 'kube_controller_manager_$1'],
		[/^volume/, 'controller_manager_extra_volumes'],
	],
	'kube-scheduler': [
		...ofControlPlane,
		[/^--(feature-gates|bind-address)$/, 'kube_scheduler_$1'],
		[/^volume/, 'scheduler_extra_volumes'],
	],
	etcd: [
		[/^--auto-compaction-retention$/, 'etcd_compaction_retention'],
		[
			/^--(data-dir|metrics|listen-metrics-urls|election-timeout|heartbeat-interval|snapshot-count|quota-backend-bytes|max-request-bytes|log-level)$/,
			'etcd_$1',
		],
		[/^--.*/, 'etcd_extra_vars'],
	],
	kubelet: [
		[/^--v$/, 'kube_log_level'],
		[/^maxPods$/, 'kubelet_max_pods'],
		[/^podPidsLimit$/, 'kubelet_pod_pids_limit'],
		[/^serverTLSBootstrap$/, 'kubelet_rotate_server_certificates'],
		[/^rotateCertificates$/, 'kubelet_rotate_certificates'],
		[/^(kube|system)Reserved\.(cpu|memory|ephemeral-storage|pid)$/, '$1_$2_reserved'],
		[/^evictionHard\./, 'eviction_hard'],
		[/^featureGates\./, 'kubelet_feature_gates'],
		[/^containerLogMaxFiles$/, 'kubelet_logfiles_max_nr'],
		[/^containerLogMaxSize$/, 'kubelet_logfiles_max_size'],
		[/^imageGCHighThresholdPercent$/, 'kubelet_image_gc_high_threshold'],
		[/^imageGCLowThresholdPercent$/, 'kubelet_image_gc_low_threshold'],
		[/^maxParallelImagePulls$/, 'kubelet_max_parallel_image_pulls'],
		[/^nodeStatusUpdateFrequency$/, 'kubelet_status_update_frequency'],
		[/^eventRecordQPS$/, 'kubelet_event_record_qps'],
		[/^shutdownGracePeriod$/, 'kubelet_shutdown_grace_period'],
		[/^shutdownGracePeriodCriticalPods$/, 'kubelet_shutdown_grace_period_critical_pods'],
		[/^protectKernelDefaults$/, 'kubelet_protect_kernel_defaults'],
		[/^failSwapOn$/, 'kubelet_fail_swap_on'],
		[/^cgroupDriver$/, 'kubelet_cgroup_driver'],
		[/^readOnlyPort$/, 'kube_read_only_port'],
		[/^resolvConf$/, 'kube_resolv_conf'],
		// The template has these too, with no single variable. Its extra fields would repeat them.
		[
			/^(?:apiVersion|kind|address|authentication|authorization|cluster(?:DNS|Domain)|containerRuntimeEndpoint|enforceNodeAllocatable|failCgroupV1|healthz|kubeletCgroups|memorySwap|nodeStatusReport|staticPodPath)|^--(?:config|kubeconfig|bootstrap-kubeconfig|node-ip|hostname-override|runtime-cgroups)$/,
			'',
		],
		[/^[a-z][\w./-]*$/, 'kubelet_config_extra_args'],
	],
};

/** The inventory variables from which Kubespray writes these settings of a component, as far as they are known. */
export function findKubesprayVariables(component: string, keys: readonly string[]): string[] {
	const [ofFlags] = argumentPlaces['kubespray']?.find(place => place.component === component)?.fields ?? [];
	const all = [...(rules[component] ?? []), [/^--/, ofFlags ?? ''] as const];
	const variables = keys.flatMap(key => {
		const [setting, variable = ''] = all.find(([pattern]) => pattern.test(key)) ?? [];
		const groups = setting?.exec(key) ?? [];
		const named = variable.replace(/\$(\d)/g, (_, index: string) => groups[Number(index)] ?? '');
		return named.replaceAll('-', '_').split(', ');
	});
	return [...new Set(variables)].filter(variable => variable !== '');
}
