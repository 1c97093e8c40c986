import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { samplesOf } from '../../etcd/analysis/counters.ts';
import type { Sample } from '../../model/facts.ts';
import type { EtcdAccess } from '../../model/kubernetes.ts';
import { providers, type Provider } from '../../procedures/providers.ts';

export function providerOf({ distribution, evidence }: Omit<EtcdAccess, 'steps'>): Provider | undefined {
	return distribution === 'managed' ? providers.find(({ sign }) => sign.test(evidence)) : undefined;
}

/** The size of each database that the API server uses. The name of the metric depends on its version. */
export function storageSizesIn(metrics: readonly Sample[]): readonly Sample[] {
	return (
		['apiserver_storage_size_bytes', 'apiserver_storage_db_total_size_in_bytes', 'etcd_db_total_size_in_bytes']
			.map(name => samplesOf(metrics, name))
			.find(samples => samples.length > 0) ?? []
	);
}

/** For the top of the report of a managed cluster. */
export function managedNote(access: EtcdAccess, metrics: readonly Sample[] = []): string {
	const provider = providerOf(access);
	const managed = t(
		'This is a managed cluster ({0}). The provider operates etcd, so checks of its members and quorum do not apply.',
		provider?.name ?? access.evidence,
	);
	const sizes = storageSizesIn(metrics);
	if (sizes.length === 0) {
		return managed;
	}
	const size = formatBytes(Math.max(...sizes.map(({ value }) => value)));
	return provider?.limitBytes === undefined
		? `${managed} ${t('The database uses {0}. The limit of the provider is not known.', size)}`
		: `${managed} ${t('The database uses {0} of {1}.', size, formatBytes(provider.limitBytes))}`;
}
