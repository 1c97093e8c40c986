import { increasesOf, sampleValue, watchOf } from './counters.ts';
import { ofCluster } from './cluster.ts';
import type { Facts, Status } from '../../model/facts.ts';
import { answersOf, type Answered } from '../../model/reply.ts';

/** Three times the default election timeout. */
const severalElectionsSeconds = 3;

/** The voters that respond, if none of them had a leader at either end of a window that is long enough for several elections. */
export function candidatesOf({ statuses, metrics = [] }: Pick<Facts, 'statuses'> & Partial<Facts>): Answered<Status>[] {
	const voters = answersOf(ofCluster(statuses, statuses)).filter(({ answer }) => !answer.isLearner);
	// Over a slow network, heartbeats still arrive after their leader has stepped down.
	const hasSteppedDown = (id: string): boolean =>
		voters.some(({ answer }) => answer.memberId === id && answer.leaderId === '0');
	const isCandidate = ({ endpoint, answer }: Answered<Status>): boolean => {
		const reply = answersOf(metrics).find(each => each.endpoint === endpoint);
		const watch = reply && watchOf(reply);
		return (
			watch !== undefined &&
			watch.seconds >= severalElectionsSeconds &&
			sampleValue(watch.second, 'etcd_server_has_leader') === 0 &&
			(sampleValue(watch.first, 'etcd_server_has_leader') === 0 || hasSteppedDown(answer.leaderId))
		);
	};
	const byId = new Map(voters.map(voter => [voter.answer.memberId, voter]));
	return voters.every(isCandidate) ? [...byId.values()] : [];
}

/** Whether the member received a raft message from the other one in the window. */
export function hears(own: Answered<Status>, other: Answered<Status>, metrics: Facts['metrics']): boolean {
	const reply = answersOf(metrics).find(each => each.endpoint === own.endpoint);
	const watch = reply && watchOf(reply);
	const received = watch ? increasesOf(watch, 'etcd_network_peer_received_bytes_total') : [];
	return received.some(({ labels }) => labels['From'] === other.answer.memberId);
}
