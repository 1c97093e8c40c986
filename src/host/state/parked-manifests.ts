import { folderOf } from '../../base/host-paths.ts';
import { hostOf } from '../../base/hosts.ts';
import { mayForceNewCluster } from '../../model/flags.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { podOf } from '../static-pods.ts';
import { linesOf } from './answers.ts';
import { staticPodsOf } from './components.ts';
import { addressesOf } from './machine.ts';

type Node = Pick<HostState, 'components' | 'manifestFolder' | 'nodeName' | 'etcdData'>;

/** A move changes the file and the folder at once. Several manifests are moved within this time. Quorum default. */
const togetherSeconds = 60;

/** The manifests of this node that were moved from the kubelet's folder to the one above it. An older backup is not among them. */
export function readParkedManifests(facts: HostFacts, node: Node): Pick<HostState, 'parkedManifests'> {
	const { components, manifestFolder: folder, nodeName = '' } = node;
	const missing = components.filter(
		({ supervisor, manifests }) => supervisor === 'static-pod' && manifests.length === 0,
	);
	const parkedManifests = missing.flatMap(({ component }) => {
		const path = `${folderOf(folder ?? '/')}/${component}.yaml`;
		const text = folder === undefined ? undefined : facts.ask('file', path);
		if (folder === undefined || text === undefined) {
			return [];
		}
		const [moved = NaN, changed = NaN] = linesOf(facts.ask('stamps', `${path}|${folder}`)).map(Number.parseFloat);
		const [pod] = staticPodsOf(facts, [{ kind: 'file', subject: path, text }], nodeName, false);
		const hasOwnData = component !== 'etcd' || podOf(facts, path, text, folder)?.dataDir === node.etcdData?.path;
		const isOwn = pod?.component === component && isOfNode(pod, facts) && hasOwnData;
		return isOwn && Math.abs(changed - moved) <= togetherSeconds ? [path] : [];
	});
	return parkedManifests.length > 0 ? { parkedManifests } : {};
}

function isOfNode({ image, flags }: HostComponent, facts: HostFacts): boolean {
	const [peerUrl] = flags['initial-advertise-peer-urls']?.split(',') ?? [];
	const address = peerUrl === undefined ? flags['advertise-address'] : hostOf(peerUrl);
	const isHere = address === undefined || addressesOf(facts).includes(address);
	return image !== undefined && isHere && !mayForceNewCluster(flags);
}
