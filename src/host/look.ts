import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { withoutSecretsIn } from '../base/secrets.ts';
import { explainLog, type LogReason } from '../logs/explain.ts';
import type { HostState } from '../model/host.ts';
import type { LoggedDataFault } from '../storage/analysis/start-obstacles.ts';
import type { EtcdSetup } from './etcd-setup.ts';
import { findEtcd, processesOf, type EtcdHints, type FoundEtcd } from './find-etcd.ts';
import type { HostFacts } from './host-facts.ts';
import { readKubeletSettings } from './state/kubelet.ts';
import { detectLayout, distributionOf } from './state/layout.ts';
import { NodeFiles } from './state/node-files.ts';
import { filesIn, keptManifests, manifestFolder as usualFolder } from './static-pods.ts';

/** Read-only facts about etcd on a host. `flags` are those of the running process, else of the manifest or unit. */
export interface HostLook extends Omit<EtcdSetup, 'forcesNewCluster'> {
	readonly hostname: string;
	/** What starts etcd on the host. */
	readonly supervisor: FoundEtcd['supervisor'];
	readonly process?: { readonly pid: number; readonly argv: readonly string[] } | undefined;
	/** PIDs of etcd processes that belong to something else. */
	readonly otherProcesses?: readonly number[];
	/** The manifest of the static pod, in the kubelet's folder or where an earlier plan or an administrator moved it. */
	readonly manifest?: { readonly path: string; readonly text: string; readonly isLive: boolean };
	/** The kubelet's `staticPodPath`. */
	readonly manifestFolder?: string;
	/** Every file with which the kubelet would start this etcd, `manifest` first. */
	readonly liveManifests?: readonly string[];
	/** The unit, manifests or configuration files that would start etcd with `force-new-cluster`. */
	readonly forcedBy?: readonly string[];
	readonly unit?: string;
	/** The command line in the systemd unit. */
	readonly execStart?: string | undefined;
	readonly version?: string | undefined;
	/** Programs that can restore a snapshot, with their etcd version; `ctr` can run those in images. */
	readonly tools: Readonly<Record<string, string>>;
	/** Whether the host has an API server as a static pod, also one that a plan has stopped. */
	readonly hasApiServer: boolean;
	/** The line at the end of its log that says why etcd has exited, if it is a known reason. */
	readonly exit?: { readonly because: string; readonly line: string } | undefined;
	/** Set if that reason is its data. */
	readonly loggedFault?: LoggedDataFault | undefined;
	/** Also on a node without etcd. Undefined for kubeadm and for etcd alone. */
	readonly distribution?: ReturnType<typeof distributionOf>;
	/** Only with K3s and RKE2, whose steps depend on their settings. It is masked, and has no logs, probes or disks. */
	readonly state?: HostState | undefined;
}

/** From the answers of `exactAnswerScript`. */
export function lookOf(facts: HostFacts, hints: EtcdHints): HostLook {
	const layout = detectLayout(facts, hints.unit);
	const { manifestFolder = usualFolder } = readKubeletSettings(facts, new NodeFiles(facts), layout.kubelet);
	const found = findEtcd(facts, layout, manifestFolder, hints);
	const { supervisor, setup, process } = found;
	const hostname = facts.get('hostname')?.trim() ?? '';
	const [exit] = explainLog(fatalLinesIn(logOf(facts, found)), 'etcd', hostname).reasons;
	const [failed] = facts.all('denied');
	const forcedBy = placesThatForce(found);
	// The configuration file of a process in a container cannot be found by its path.
	const isOwn =
		process?.unclear === undefined && setup.configFile === undefined && !['k3s', 'rke2'].includes(supervisor);
	return {
		hostname,
		supervisor,
		distribution: distributionOf(facts, layout),
		process: process && { pid: process.pid, argv: process.argv },
		otherProcesses: processesOf(facts).flatMap(({ pid }) => (pid === process?.pid ? [] : [pid])),
		flags: process && isOwn ? process.flags : setup.flags,
		mounts: setup.mounts,
		configFile: setup.configFile,
		isConfigInLines: setup.isConfigInLines,
		dataDir: setup.dataDir,
		walDir: setup.walDir,
		isDataDirAssumed: setup.isDataDirAssumed,
		unclear: failed ? t('Cannot read {0}.', failed.subject) : setup.unclear,
		manifestFolder,
		...supervisorFactsOf(facts, found),
		...(forcedBy.length > 0 && { forcedBy }),
		tools: toolsOf(facts),
		hasApiServer:
			Boolean(facts.ask('entries', `${keptManifests}/stopped`)) ||
			filesIn(facts, manifestFolder).some(
				({ subject, text }) => subject.endsWith('/kube-apiserver.yaml') || /image"?:.*kube-apiserver/.test(text),
			),
		exit: exit && { because: exit.because, line: wholeMessage(exit.line) },
		loggedFault: exit && toDataFault(exit),
	};
}

/** With these, etcd has read its files, and only its peers disagree. */
const rejections: readonly string[] = ['etcd-data-lost', 'etcd-old-data', 'etcd-data-differs'];

function toDataFault({ id, because, needsReplacement }: LogReason): LoggedDataFault | undefined {
	return needsReplacement ? { kind: rejections.includes(id) ? 'rejected' : 'damaged', because } : undefined;
}

function supervisorFactsOf(facts: HostFacts, found: FoundEtcd): Partial<HostLook> {
	if (found.supervisor === 'static-pod') {
		const { manifest, image } = found.setup;
		return { manifest, liveManifests: found.liveManifests, version: /etcd:v?(\d+\.\d+\.\d+)/.exec(image)?.[1] };
	}
	if (found.supervisor !== 'systemd') {
		return {};
	}
	const { unit, execStart, program } = found.setup;
	const version = execStart === undefined ? undefined : facts.ask('version', program);
	return { unit, execStart, version: versionIn(version ?? '') };
}

function toolsOf(facts: HostFacts): HostLook['tools'] {
	const tools = ['etcdutl', 'etcdctl', 'ctr'].flatMap(name => {
		const output = facts.ask('tool', name);
		return output === undefined ? [] : [[name, versionIn(output) ?? ''] as const];
	});
	return Object.fromEntries(tools);
}

function logOf(facts: HostFacts, found: FoundEtcd): string {
	if (found.supervisor === 'systemd') {
		return facts.ask('log', found.setup.unit) ?? '';
	}
	return found.supervisor === 'static-pod' ? (facts.ask('log', 'static-pod') ?? '') : '';
}

function placesThatForce(found: FoundEtcd): string[] {
	if (found.supervisor === 'systemd') {
		return found.setup.forcesNewCluster ? [found.setup.configFile ?? found.setup.unit] : [];
	}
	const pods = found.supervisor === 'static-pod' ? [found.setup, ...found.copies] : [];
	return [...new Set(pods.filter(pod => pod.forcesNewCluster).map(pod => pod.configFile ?? pod.manifest.path))];
}

/** A member that waits for quorum is never ready, but logs "starting etcd server" when it has loaded its data. */
const startedOrStopped =
	/ready to serve client requests|received signal; shutting down|"starting etcd server"|\| etcdserver: starting server\.\.\./;

/** Fatal lines since the last successful start or clean stop. */
function fatalLinesIn(log: string): string[] {
	const lines = withoutSecretsIn(log).split('\n');
	const last = lines.findLastIndex(line => startedOrStopped.test(line));
	return lines
		.slice(last + 1)
		.filter(line => /"level":"(?:fatal|panic)"| C \| |panic: |flag provided but|failed to verify flags/.test(line));
}

function versionIn(text: string): string | undefined {
	return /(?<!\d)\d+\.\d+\.\d+/.exec(text)?.[0];
}
