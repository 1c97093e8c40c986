import { t } from '../../../base/localize.ts';
import type { MemberClient } from '../../../etcd/client/member-client.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import { writesBehind, type LoggedWrite } from '../../../storage/format/uncommitted-writes.ts';
import { Target } from '../../../storage/inspect/target.ts';
import type { EtcdCall } from '../../etcd-call.ts';
import { loggedCall, unchangedCall } from './changing-calls.ts';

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
		const logged = writesBehind(target.wal(), after);
		const writes = await withoutOvertaken(client, logged, revision);
		for (const write of writes) {
			try {
				await client.call(loggedCall(write, revision));
			} catch (error) {
				if (!(error instanceof ProbeError) || !isHarmless.test(error.message)) {
					throw error;
				}
			}
		}
		const sent = t('{0} writes sent again.', writes.length);
		const skipped = logged.length - writes.length;
		return skipped === 0 ? sent : `${sent} ${t('{0} were left out, because their keys have newer values.', skipped)}`;
	} finally {
		target.close();
	}
}

/**
 * A plan can be resumed long after clients have begun to write again. Asks before the first write is sent, because several can
 * be for one key. A write to a single key also carries this condition itself.
 */
async function withoutOvertaken(
	client: MemberClient,
	writes: readonly LoggedWrite[],
	revision: number,
): Promise<LoggedWrite[]> {
	const kept: LoggedWrite[] = [];
	for (const write of writes) {
		const answers = await Promise.all(write.ranges.map(range => client.call(unchangedCall(range, revision))));
		if (answers.every(Boolean)) {
			kept.push(write);
		}
	}
	return kept;
}
