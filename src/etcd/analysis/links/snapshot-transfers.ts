import type { Member, Sample } from '../../../model/facts.ts';
import { increaseOf, newestOf, samplesOf, totalOf } from '../counters.ts';
import { readMemberViews, type LinkFacts, type MemberView } from './member-view.ts';

/** The database that a member sends to another, which is too far behind for the raft log. */
export interface Transfer {
	readonly from: Member;
	readonly to: Member;
	readonly sizeBytes: number;
	/** Since the start of the sender. */
	readonly failures: number;
	readonly successes: number;
	/** `repeats`: the receiver is too far behind again after each one. */
	readonly course: 'runs' | 'fails' | 'repeats';
	/** An upper limit, because it has all traffic of the sender's host. etcd reports that since 3.6. */
	readonly bytesPerSecond: number | undefined;
}

/** A transfer is tried again at once, so fewer can be due to one restart. Quorum default. */
const minRepeats = 3;

/** A lower rate can be the difference between two idle hosts. */
const minBytesPerSecond = 20_000;

export function findTransfers(facts: LinkFacts): Transfer[] {
	const views = readMemberViews(facts);
	const senders = views.filter(({ status }) => status && status.leaderId === status.memberId);
	return senders.flatMap(from => views.flatMap(to => readTransfer(from, to, views) ?? []));
}

function readTransfer(from: MemberView, to: MemberView, all: readonly MemberView[]): Transfer | undefined {
	const { page, watch, status } = from;
	const read = (samples: readonly Sample[], name: string) =>
		totalOf(samplesOf(samples, name).filter(({ labels }) => labels['To'] === to.member.id));
	const [total, recent] = [
		(name: string) => (page ? read(newestOf(page), name) : 0),
		(name: string) => (watch ? read(watch.second, name) - read(watch.first, name) : 0),
	];
	const [failed, sent] = ['etcd_network_snapshot_send_failures', 'etcd_network_snapshot_send_success'];
	const isRunning = total('etcd_network_snapshot_send_inflights_total') > 0;
	const isFailing =
		recent(sent) === 0 &&
		(recent(failed) > 0 ? total(failed) > 1 : isRunning && total(failed) >= minRepeats && total(sent) === 0);
	// A transfer to a member that is cut off or frozen stays in flight until TCP gives up.
	const isSilent = watch !== undefined && !from.receivedBytes.has(to.member.id);
	if (!status || to.hasChangedLife || isSilent || !(isRunning || isFailing)) {
		return undefined;
	}
	return {
		from: from.member,
		to: to.member,
		sizeBytes: status.dbSizeBytes,
		failures: total(failed),
		successes: total(sent),
		course: isFailing ? 'fails' : recent(sent) > 0 && total(sent) >= minRepeats ? 'repeats' : 'runs',
		bytesPerSecond: estimateRate(
			from,
			all.filter(view => view !== from && view !== to),
		),
	};
}

/** etcd counts the bytes of a snapshot only at its end. The other members show what a host sends anyway. */
function estimateRate(sender: MemberView, others: readonly MemberView[]): number | undefined {
	const findUncounted = ({ watch, sentBytes }: MemberView): number[] => {
		const total = watch ? increaseOf(watch, 'process_network_transmit_bytes_total') : 0;
		const toPeers = [...sentBytes.values()].reduce((sum, bytes) => sum + bytes, 0);
		return watch && total > 0
			? [(total - toPeers - increaseOf(watch, 'etcd_network_client_grpc_sent_bytes_total')) / watch.seconds]
			: [];
	};
	const [own = 0] = findUncounted(sender);
	const rate = own - Math.max(0, ...others.flatMap(findUncounted));
	return rate >= minBytesPerSecond ? rate : undefined;
}
