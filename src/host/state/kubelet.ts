import { flagValues } from '../../config/parse/command-line.ts';
import type { HostComponent } from '../../model/host.ts';
import { kubesprayPaths } from '../analysis/kubespray.ts';
import type { HostFacts } from '../host-facts.ts';
import { absolutePath, folderOf } from '../paths.ts';
import { filesIn } from '../static-pods.ts';
import type { NodeFiles, Settings } from './node-files.ts';

/** The settings in effect of a kubelet. */
export interface KubeletSettings {
	readonly config: Settings;
	/** Its `staticPodPath`; undefined if none is set. */
	readonly manifestFolder: string | undefined;
	flag(name: string): string | undefined;
}

/** Those of kubeadm and its packages, and that of Kubespray. */
const flagFiles = [
	'/var/lib/kubelet/kubeadm-flags.env',
	'/etc/default/kubelet',
	'/etc/sysconfig/kubelet',
	kubesprayPaths.kubeletFlags,
];

/** Those of the running kubelet, else of its unit, else the files of kubeadm. A flag overrides the configuration. */
export function readKubeletSettings(
	facts: HostFacts,
	files: NodeFiles,
	kubelet: HostComponent | undefined,
): KubeletSettings {
	const running = kubelet?.process?.flags ?? {};
	// The main process of its unit can be a script.
	const isRunning = ['config', 'kubeconfig', 'pod-manifest-path'].some(name => name in running);
	const flags = isRunning ? running : (kubelet?.flags ?? {});
	const configFile = flags['config'] ?? '/var/lib/kubelet/config.yaml';
	const dropIns = flags['config-dir']
		? filesIn(facts, absolutePath(flags['config-dir'])).filter(({ subject }) => subject.endsWith('.conf'))
		: [];
	const config = files.readSettings(configFile, dropIns, 'kubelet-config');
	const extra = flagFiles.map(path => files.read(path, 'kubelet-flags')).join('\n');
	const inFiles = flagValues('kubelet', extra.replace(/#.*|^[ \t]*(?:export[ \t]+)?\w+=|["']/gm, ' ').split(/\s+/));
	const flag = (name: string): string | undefined => flags[name] ?? (isRunning ? undefined : inFiles[name]);
	const given = flag('pod-manifest-path') || config.text('staticPodPath');
	return { config, flag, manifestFolder: given === undefined ? undefined : absolutePath(given, folderOf(configFile)) };
}
