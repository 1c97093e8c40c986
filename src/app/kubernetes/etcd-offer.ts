import { t } from '../../base/localize.ts';
import { controlPlaneOf } from '../../kubernetes/analysis/control-plane.ts';
import { etcdPodsIn, etcdUrlsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { routeInWords } from '../../kubernetes/analysis/etcd/etcd-route-facts.ts';
import type { Facts } from '../../model/facts.ts';
import type { PollOptions } from './poll-cluster.ts';
import { findPlace, isManagedCluster } from '../../procedures/find-place.ts';

/** The next step toward the etcd of a context, for its page. */
export interface EtcdOffer {
	readonly text: string;
	/** `connect` leads around the API server, to `urls` if any are known. */
	readonly action: 'allow' | 'certificates' | 'connect' | undefined;
	readonly urls: readonly string[];
}

/** `undefined` if there is nothing to say, as for a managed cluster. */
export function etcdOfferOf(facts: Partial<Facts>, { route, etcd, etcdUrls = [] }: PollOptions): EtcdOffer | undefined {
	const plane = controlPlaneOf(facts);
	const distribution = facts.etcdAccess?.distribution;
	const place = findPlace(facts);
	// The etcd of a local cluster is reached only through its API server.
	const isHidden = place && 'tool' in place && (place.tool === 'k3d' || facts.apiServerHealth?.readyz.ok === false);
	if (!plane || isManagedCluster(facts) || distribution === 'talos' || isHidden) {
		return undefined;
	}
	const pods = facts.pods?.objects ?? [];
	const seen = etcdUrlsIn(pods);
	const urls = seen.length > 0 ? seen : etcdUrls;
	// A port-forward or a command needs an API server that can read the pod from etcd.
	if (facts.apiServerHealth?.silence || plane.storage.level === 'error') {
		const text = t(
			'etcd cannot be checked through the API server now. A direct connection needs a network path to its members, and usually a client certificate.',
		);
		return { text, action: 'connect', urls };
	}
	const hasPods = etcdPodsIn(pods).length > 0 || ['kubeadm', 'rke2', 'openshift'].includes(distribution ?? '');
	if (!hasPods) {
		const text = t(
			'No etcd pods are visible. A direct connection needs a network path to the members of etcd, and usually a client certificate.',
		);
		return { text, action: 'connect', urls };
	}
	if (route === 'api') {
		const text = t(
			'Members, sizes and charts need access to etcd: port-forwards to its pods, and read-only etcdctl commands in them.',
		);
		return { text, action: 'allow', urls };
	}
	const text = t('Allowed access to etcd: {0}.', routeInWords(route));
	if (route === 'metrics' || (route === 'exec' && etcd)) {
		return { text, action: 'allow', urls };
	}
	if (etcd) {
		return { text, action: undefined, urls };
	}
	return { text: `${text} ${t('Some checks also need a client certificate.')}`, action: 'certificates', urls };
}
