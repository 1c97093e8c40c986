import { hasPeer } from '../../../etcd/analysis/counters.ts';
import type { MemberReader } from './member-reader.ts';
import { parseMetrics } from '../../../etcd/client/metrics-text.ts';
import type { Sample, Status } from '../../../model/facts.ts';
import { ProbeError } from '../../../net/request-failure.ts';

/** Undefined if the page is not available: with `--listen-client-http-urls`, the client port serves only gRPC. */
export async function ifServed<T>(page: Promise<T>): Promise<T | undefined> {
	try {
		return await page;
	} catch (error) {
		if (error instanceof ProbeError) {
			return undefined;
		}
		throw error;
	}
}

/** Before etcd 3.6.6, the quota is only in the metrics; undefined if these are not available. */
export async function readQuota(client: MemberReader, { quotaBytes }: Status): Promise<number | undefined> {
	return quotaBytes ?? (await readMetric(client, 'etcd_server_quota_backend_bytes'))[0]?.value;
}

/** False also if the metrics are not available. */
export async function reportsPeer(client: MemberReader, peerId: string): Promise<boolean> {
	return hasPeer(await readMetric(client, 'etcd_network_active_peers'), peerId);
}

async function readMetric(client: MemberReader, name: string): Promise<Sample[]> {
	const page = await ifServed(client.page('/metrics'));
	return page?.status === 200 ? parseMetrics(page.body, each => each === name) : [];
}
