import type { HostComponent } from '../../model/host.ts';
import { componentIn, type Machine } from './machine.ts';

/** Whether this run of etcd formed a new cluster. After a restore, and with any other data, etcd logs "restarting local member". */
export function hasFounded({ log, flags }: HostComponent): boolean {
	const isAlone = flags['initial-cluster-state'] !== 'existing' && !flags['initial-cluster']?.includes(',');
	return isAlone && log?.lines.some(line => line.includes('"msg":"starting local member"')) === true;
}

/** Whether one host has started etcd without data, while another has data from before that. */
export function isFoundedBesideData(machines: readonly Machine[]): boolean {
	return machines.some(founder => {
		const etcd = componentIn(founder.state, 'etcd');
		const foundedAt = etcd && hasFounded(etcd) ? etcd.process?.startedAt : undefined;
		const isOlder = ({ state: { etcdData } }: Machine): boolean =>
			etcdData?.databaseBytes !== undefined && (etcdData.createdAt ?? Infinity) < (foundedAt ?? 0);
		return machines.some(other => other !== founder && isOlder(other));
	});
}
