import { ensureEtcd, etcdVersions, type EtcdBinaries, type EtcdVersion } from '../../scripts/setup/etcd.mjs';

export type { EtcdBinaries, EtcdVersion };

const found = new Map<EtcdVersion, Promise<EtcdBinaries>>();

/** The etcd of a minor version, installed on first use. */
export function etcdBinaries(version: EtcdVersion): Promise<EtcdBinaries> {
	if (!etcdVersions.includes(version)) {
		throw new Error(`This suite has no etcd ${version}. Add @integration to the title of the test.`);
	}
	const binaries = found.get(version) ?? ensureEtcd(version);
	found.set(version, binaries);
	return binaries;
}
