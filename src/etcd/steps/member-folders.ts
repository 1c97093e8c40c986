import { absolutePath, hostPathOf, type Mount } from '../../base/host-paths.ts';
import { t } from '../../base/localize.ts';
import type { Word } from '../../model/action.ts';
import type { ComponentSpec, Facts } from '../../model/facts.ts';
import { itemsOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { clusterIdOf } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';

export type FolderFacts = Partial<Pick<Facts, 'hosts' | 'pods' | 'manifests' | 'statuses'>>;

/** Paths of the host, never of a container. One that is not known is missing. */
export interface MemberFolders {
	readonly dataDir?: string | undefined;
	readonly walDir?: string | undefined;
}

/** Where a member has its data. What was read on its host counts. Otherwise, its pod and its files must agree. */
export function memberFolders(name: string, facts: FolderFacts): MemberFolders {
	const configured = (facts.manifests ?? [])
		.filter(({ component, memberName, flags }) => component === 'etcd' && memberName === name && flags['data-dir'])
		.flatMap(spec => configuredFolders(spec, facts) ?? []);
	const read = (facts.hosts ?? [])
		.flatMap(host => ('state' in host ? host.state : []))
		.filter(({ components }) =>
			components.some(({ component, flags }) => component === 'etcd' && flags['name'] === name),
		)
		.map(({ etcdData }) => etcdData?.path);
	const paths = new Set(read.length > 0 ? read : configured.map(({ dataDir }) => dataDir));
	const [dataDir] = paths;
	if (paths.size !== 1 || (read.length === 0 && isOfOtherCluster(name, facts))) {
		return {};
	}
	return { dataDir, walDir: configured.find(each => each.dataDir === dataDir)?.walDir };
}

/** Paths in a data directory for commands, and what the user must do if the directory is not known. */
export function dataDirWords(name: string, dataDir: string | undefined) {
	const hint = t(
		'Set DATA_DIR to the data directory of {0} on its host. For a static pod, that is the hostPath of its volume.',
		name,
	);
	return {
		path: (after: string): Word => (dataDir === undefined ? { variable: 'DATA_DIR', after } : dataDir + after),
		hint: dataDir === undefined ? ` ${hint}` : '',
	};
}

/** After a restore to another folder, the kubelet reports the changed pod to the restored cluster, and this one keeps the old pod. */
function isOfOtherCluster(name: string, { statuses = [] }: FolderFacts): boolean {
	const clusterId = clusterIdOf({ statuses });
	return answersOf(statuses).some(({ memberName, answer }) => memberName === name && answer.clusterId !== clusterId);
}

/** Undefined if it is not known whether etcd runs in a container, or with which volumes. */
function configuredFolders(
	{ document, flags, mounts: ofFile }: ComponentSpec,
	{ pods }: FolderFacts,
): MemberFolders | undefined {
	const pod = pods?.objects.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === document);
	const mounts = pod ? mountsOfPod(pod) : ofFile;
	if (!mounts) {
		return undefined;
	}
	const onHost = (path: string | undefined): string | undefined => {
		const found = path?.startsWith('/') ? hostPathOf({ mounts }, path) : undefined;
		// A variable or a placeholder of a template.
		return found === undefined || /[${%]/.test(found) ? undefined : found;
	};
	// etcd ignores its flags if it has a configuration file.
	return flags['config-file'] ? {} : { dataDir: onHost(flags['data-dir']), walDir: onHost(flags['wal-dir']) };
}

function mountsOfPod(pod: KubeObject): Mount[] {
	const container = itemsOf(pod, 'spec', 'containers').find(each => textOf(each, 'name') === 'etcd');
	return itemsOf(container, 'volumeMounts').map(mount => {
		const volume = itemsOf(pod, 'spec', 'volumes').find(each => textOf(each, 'name') === textOf(mount, 'name'));
		const folder = textOf(mount, 'subPathExpr') === undefined ? textOf(volume, 'hostPath', 'path') : undefined;
		return {
			path: absolutePath(textOf(mount, 'mountPath') ?? ''),
			hostPath: folder && `${folder}/${textOf(mount, 'subPath') ?? ''}`,
		};
	});
}
