import type { MemberClient } from '../../../etcd/client/member-client.ts';
import { parseMetrics } from '../../../etcd/client/metrics-text.ts';
import type { Status } from '../../../model/facts.ts';
import { ProbeError } from '../../../net/silence.ts';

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
export async function readQuota(client: MemberClient, { quotaBytes }: Status): Promise<number | undefined> {
	if (quotaBytes !== undefined) {
		return quotaBytes;
	}
	const page = await ifServed(client.page('/metrics'));
	const name = 'etcd_server_quota_backend_bytes';
	return page?.status === 200 ? parseMetrics(page.body, each => each === name)[0]?.value : undefined;
}
