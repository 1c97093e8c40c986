import { criPlugins } from './containerd.ts';
import type { FieldShape, FieldShapes } from '../field-shape.ts';

// Source: the Go types of containerd 1.7, 2.1 and 2.4. `*: any` marks a table whose other keys do not concern Kubernetes.

function all(type: FieldShape, names: string): FieldShapes {
	return Object.fromEntries(names.split(' ').map(name => [name, type]));
}

const runtime: FieldShapes = {
	...all('string', 'runtime_type runtime_path base_runtime_spec cni_conf_dir snapshotter'),
	...all(['string'], 'pod_annotations container_annotations'),
	...all('bool', 'privileged_without_host_devices privileged_without_host_devices_all_devices_allowed'),
	...all('bool', 'cgroup_writable disable_pause_image_pull'),
	...all('string', 'sandboxer io_type sandbox_mode runtime_engine runtime_root'),
	cni_max_conf_num: 'int',
	// Each type of runtime has its own options.
	options: { SystemdCgroup: 'bool', BinaryName: 'string', '*': 'any' },
};

const runtimes: FieldShapes = {
	default_runtime_name: 'string',
	runtimes: { '*': runtime },
	...all('bool', 'ignore_blockio_not_enabled_errors ignore_rdt_not_enabled_errors'),
};

const cni: FieldShapes = {
	...all('string', 'bin_dir conf_dir conf_template ip_pref'),
	bin_dirs: ['string'],
	max_conf_num: 'int',
	...all('bool', 'setup_serially use_internal_loopback'),
};

const auth = all('string', 'username password auth identitytoken');
const tls: FieldShapes = { ...all('string', 'ca_file cert_file key_file'), insecure_skip_verify: 'bool' };

function registryWith(config: FieldShapes): FieldShapes {
	return {
		config_path: 'string',
		mirrors: { '*': { endpoint: ['string'] } },
		configs: { '*': config },
		auths: { '*': auth },
		headers: { '*': ['string'] },
	};
}

const snapshots: FieldShapes = {
	snapshotter: 'string',
	...all('bool', 'disable_snapshot_annotations discard_unpacked_layers'),
};

const images: FieldShapes = {
	image_decryption: { key_model: 'string' },
	...all('int', 'max_concurrent_downloads stats_collect_period'),
	image_pull_progress_timeout: 'Duration',
	image_pull_with_sync_fs: 'bool',
};

const pods: FieldShapes = {
	cni,
	...all('bool', 'enable_selinux disable_apparmor restrict_oom_score_adj disable_proc_mount disable_cgroup enable_cdi'),
	...all(
		'bool',
		'tolerate_missing_hugetlb_controller disable_hugetlb_controller device_ownership_from_security_context',
	),
	...all('bool', 'ignore_image_defined_volumes netns_mounts_under_state_dir'),
	...all('bool', 'enable_unprivileged_ports enable_unprivileged_icmp'),
	...all('int', 'selinux_category_range max_container_log_line_size'),
	...all(['string'], 'cdi_spec_dirs ignore_deprecation_warnings'),
	unset_seccomp_profile: 'string',
	drain_exec_sync_io_timeout: 'Duration',
};

const streaming: FieldShapes = {
	...all('bool', 'disable_tcp_service enable_tls_streaming'),
	...all('string', 'stream_server_address stream_server_port'),
	stream_idle_timeout: 'Duration',
	x509_key_pair_streaming: all('string', 'tls_cert_file tls_key_file'),
};

/** Up to version 2, one plugin has all settings. */
const wholeCri: FieldShapes = {
	sandbox_image: 'string',
	containerd: {
		...runtimes,
		...snapshots,
		no_pivot: 'bool',
		...all(runtime, 'default_runtime untrusted_workload_runtime'),
	},
	registry: registryWith({ auth, tls }),
	...images,
	...pods,
	...streaming,
	systemd_cgroup: 'bool',
};

const splitCri: FieldShapes = {
	[criPlugins.images]: {
		pinned_images: { sandbox: 'string', '*': 'string' },
		registry: registryWith({ auth }),
		...snapshots,
		...images,
		runtime_platforms: { '*': all('string', 'platform snapshotter') },
		concurrent_layer_fetch_buffer: 'int',
		use_local_image_pull: 'bool',
	},
	[criPlugins.runtime]: {
		containerd: runtimes,
		...pods,
		...all('Duration', 'stats_collect_period stats_retention_period'),
		enable_criu: 'bool',
	},
	[criPlugins.service]: streaming,
};

function fileWith(plugins: FieldShapes): FieldShapes {
	return {
		version: 'int',
		...all('string', 'root state'),
		...all(['string'], 'imports disabled_plugins required_plugins'),
		oom_score: 'int',
		plugins: { ...plugins, '*': 'any' },
		grpc: { address: 'string', '*': 'any' },
		'*': 'any',
	};
}

const version1 = fileWith({ cri: wholeCri, ...splitCri, [criPlugins.service]: wholeCri });
const version2 = fileWith({ [criPlugins.service]: wholeCri });
const version3 = fileWith(splitCri);

/** The keys of `config.toml`. A file without a version can be a part of a newer one, so it has the tables of all. */
export function containerdShape(version: number): FieldShapes {
	return version >= 3 ? version3 : version === 2 ? version2 : version1;
}

const host: FieldShapes = {
	capabilities: ['string'],
	// A path, or lists of paths.
	...all('any', 'ca client'),
	...all('bool', 'skip_verify override_path'),
	dial_timeout: 'Duration',
	header: { '*': 'any' },
};

/** The keys of the `hosts.toml` of a registry. */
export const registryHostsShape: FieldShapes = { server: 'string', ...host, host: { '*': host } };

export const capabilities: readonly string[] = ['pull', 'resolve', 'push', 'referrers'];

/** The paths of all keys in a shape, with `*` for names that the user chooses. */
export function keyPathsOf(shape: FieldShape, path: readonly string[] = []): (readonly string[])[] {
	return typeof shape === 'string' || Array.isArray(shape)
		? []
		: Object.entries(shape).flatMap(([key, inner]) => [[...path, key], ...keyPathsOf(inner, [...path, key])]);
}

/** The name of a table as it is written between brackets. */
export function tableName(path: readonly (string | number)[]): string {
	return path.map(step => (/^[\w-]+$/.test(String(step)) ? step : JSON.stringify(step))).join('.');
}
