import { increaseOf, sampleValue, type Watch } from '../counters.ts';
import { countOf, histogramsOf } from '../histogram.ts';

const ttls = 'etcd_debugging_lease_ttl_total';

/**
 * About how many leases that many renewals per second keep alive. Clients renew three times per TTL. The shortest leases
 * get them first, or the session of one sound client would pass for thousands of leases that last a day.
 */
export function leasesKeptBy(renewals: number, { second }: Watch): number {
	let [kept, left] = [0, renewals];
	for (const { bound, count } of histogramsOf(second, ttls)[0]?.buckets ?? []) {
		// A bucket starts at half of its bound.
		const costOfEach = 3 / (bound / 2);
		const affordable = left > 0 ? left / costOfEach : 0;
		if (affordable < count - kept) {
			return kept + affordable;
		}
		left -= (count - kept) * costOfEach;
		kept = count;
	}
	return kept;
}

/** The mean in seconds of the leases that were granted in the window; 0 if there are none. */
export function readNewTtl(watch: Watch): number {
	return increaseOf(watch, `${ttls}_sum`) / Math.max(1, increaseOf(watch, `${ttls}_count`));
}

/** In seconds. etcd counts TTLs only when it grants leases, so that of the remaining ones is known only if nearly all had the same. */
export function findCommonTtl({ second }: Watch): number | undefined {
	const [histogram] = histogramsOf(second, ttls);
	const all = histogram ? countOf(histogram) : 0;
	const mean = (sampleValue(second, `${ttls}_sum`) ?? 0) / all;
	const buckets = histogram?.buckets ?? [];
	const at = buckets.findIndex(({ bound }) => mean <= bound);
	const alike = (buckets[at]?.count ?? 0) - (buckets[at - 1]?.count ?? 0);
	return all > 0 && alike >= 0.9 * all ? mean : undefined;
}
