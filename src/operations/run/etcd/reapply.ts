import { t } from '../../../base/localize.ts';
import type { MemberClient } from '../../../etcd/client/member-client.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import { writesBehind } from '../../../storage/format/uncommitted-writes.ts';
import { Target } from '../../../storage/inspect/target.ts';
import type { EtcdCall } from '../../etcd-call.ts';
import { loggedCall } from './changing-calls.ts';

/** Errors if a lease already exists or has expired. */
const isHarmless = /lease already exists|requested lease not found/;

/**
 * Resends the uncommitted writes of a member's log, which `--force-new-cluster` drops although they may have been
 * acknowledged. Keys with newer values are not changed.
 */
export async function reapply(
	client: MemberClient,
	{ path, after, revision }: Extract<EtcdCall, { name: 'reapply' }>,
): Promise<string> {
	const target = new Target(path);
	try {
		const writes = writesBehind(target.wal(), after);
		for (const write of writes) {
			try {
				await client.call(loggedCall(write, revision));
			} catch (error) {
				if (!(error instanceof ProbeError) || !isHarmless.test(error.message)) {
					throw error;
				}
			}
		}
		return t('{0} writes sent again.', writes.length);
	} finally {
		target.close();
	}
}
