import { etcdOfHost } from '../../../app/nodes/cluster-of-host.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import { leaderArguments } from '../../../host/leader.ts';
import type { HostComponent, HostState } from '../../../model/host.ts';
import { etcdFlagsOf } from '../../../model/rancher.ts';
import type { MemberProbe } from './node-action.ts';

/** The components whose restart interrupts the member of the host. RKE2 stops its etcd pod when it starts. */
export function memberComponents(state: HostState): HostComponent[] {
	const hasEtcd = state.rancher?.role === 'server' && !['sqlite', 'external'].includes(state.datastore ?? '');
	const server = hasEtcd ? componentIn(state, 'k3s', 'rke2') : undefined;
	return [server, componentIn(state, 'etcd')].filter(each => each !== undefined);
}

/** `host` is the name in the plan. */
export function memberProbeOf(host: string, state: HostState): MemberProbe {
	const { own, files = {} } = etcdOfHost(state) ?? {};
	const [, , , ...listened] = leaderArguments({ flags: etcdFlagsOf(state) });
	const flags = {
		'trusted-ca-file': files.caFile ?? '',
		'cert-file': files.certFile ?? '',
		'key-file': files.keyFile ?? '',
	};
	const urls = [...listened, own?.url ?? ''].filter(url => /^https?:\/\/\S+$/.test(url));
	return { host, flags, urls: [...new Set(urls)] };
}
