import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import type { Sample } from '../../model/facts.ts';
import { labelOf } from '../../model/reply.ts';
import { increaseOf, increasesOf, samplesOf, sampleValue, serverErrorCodes, totalOf, type Watch } from './counters.ts';

export const handledRequests = 'grpc_server_handled_total';

/** The requests of one method that a member ended with one code in the window, without those of Quorum. */
export interface Failure {
	readonly watch: Watch;
	readonly method: string;
	readonly code: string;
	readonly count: number;
	/** All requests of this method. */
	readonly total: number;
	/** Failures of this kind between the start of the member and the window. */
	readonly before: number;
	/** Failures of this kind on all members, because clients spread their requests. */
	readonly inCluster: number;
}

type OwnFailure = Omit<Failure, 'inCluster'>;

export interface FailureLimits {
	readonly warnPercent: number;
	readonly errorPercent: number;
}

/** As `METHOD CODE`: what clients provoke on purpose, or ignore. */
const harmless = new Set([
	// Clients with a password try to sign in, and continue if authentication is off.
	'Authenticate FailedPrecondition',
	// Another API server was faster.
	'Compact OutOfRange',
	// A tool compares the members, such as Quorum on another machine, and repeats it for one that is behind.
	'HashKV OutOfRange',
	// The lease had expired.
	'LeaseRevoke NotFound',
	// Tools repeat it until the learner is in sync.
	'MemberPromote FailedPrecondition',
]);

/** These calls wait for others, and end with such a code if their client stops waiting. */
const waitingMethods = new Set(['Watch', 'LeaseKeepAlive', 'Observe', 'Lock', 'Campaign', 'Snapshot']);
const closingCodes = new Set(['Canceled', 'DeadlineExceeded', 'Unavailable', 'Unknown']);

/** Monitoring tools send these, such as Quorum on another machine. */
const monitoringMethods = new Set(['Status', 'MemberList', 'Alarm', 'HashKV', 'AuthStatus', 'Range', 'Authenticate']);

/** Sound clients get these codes now and then, and recover: a list expires, a lease ends, a token is renewed. */
const occasionalCodes = new Set(['OutOfRange', 'NotFound', 'Canceled', 'Unauthenticated', 'FailedPrecondition']);

/** Every failure in the window that is not normal, the most frequent first. */
export function failuresOf(watches: readonly Watch[]): Failure[] {
	const all = [...watches.flatMap(failuresAt), ...failedRenewals(watches)];
	const inCluster = (own: OwnFailure): number => {
		const alike = all.filter(({ method, code }) => method === own.method && code === own.code);
		const byMember = new Map(alike.map(({ watch: { reply }, count }) => [reply.memberId ?? reply.endpoint, count]));
		return [...byMember.values()].reduce((sum, count) => sum + count, 0);
	};
	return all.map(own => ({ ...own, inCluster: inCluster(own) })).sort((a, b) => b.count - a.count);
}

function failuresAt(watch: Watch): OwnFailure[] {
	const failures: OwnFailure[] = [];
	const byMethod = Map.groupBy(increasesOf(watch, handledRequests), ({ labels }) => labels['grpc_method'] ?? '');
	const earlier = samplesOf(watch.first, handledRequests);
	const signIns = totalOf(withCode(byMethod.get('Authenticate') ?? [], 'OK'));
	for (const [method, samples] of byMethod) {
		const own = watch.reply.answer.ownFailures?.[method] ?? 0;
		for (const [code, alike] of Map.groupBy(samples, ({ labels }) => labels['grpc_code'] ?? '')) {
			const count = totalOf(alike) - own;
			const total = Math.max(count, totalOf(samples) - own);
			const isClosed = waitingMethods.has(method) && closingCodes.has(code);
			const isRenewed = code === 'Unauthenticated' && count <= signIns && count <= total / 2;
			if (code !== 'OK' && count > 0 && !isClosed && !isRenewed && !harmless.has(`${method} ${code}`)) {
				const before = totalOf(withMethod(withCode(earlier, code), method));
				failures.push({ watch, method, code, count, total, before });
			}
		}
	}
	return failures;
}

/** A keep-alive for a missing lease gets a response without an error code. The leader counts only those that succeed. */
function failedRenewals(watches: readonly Watch[]): OwnFailure[] {
	const method = 'LeaseKeepAlive';
	const answeredBy = (watch: Watch) => totalOf(withMethod(increasesOf(watch, 'grpc_server_msg_sent_total'), method));
	const leader = watches.find(({ first, second }) =>
		[first, second].every(samples => sampleValue(samples, 'etcd_server_is_leader') === 1),
	);
	const members = [...new Map(watches.map(each => [each.reply.memberId ?? each.reply.endpoint, each])).values()];
	const [watch] = members.toSorted((a, b) => answeredBy(b) - answeredBy(a));
	if (!leader || !watch || sampleValue(leader.second, renewals) === undefined) {
		return [];
	}
	const total = members.reduce((sum, each) => sum + answeredBy(each), 0);
	const count = total - increaseOf(leader, renewals);
	// The members are not sampled at the same moment, so a small difference proves nothing.
	return count > total / 4 ? [{ watch, method, code: 'NotFound', count, total, before: 0 }] : [];
}

const renewals = 'etcd_debugging_lease_renewed_total';

export function withMethod(samples: readonly Sample[], ...methods: readonly string[]): Sample[] {
	return samples.filter(({ labels }) => methods.includes(labels['grpc_method'] ?? ''));
}

export function withCode(samples: readonly Sample[], code: string): Sample[] {
	return samples.filter(({ labels }) => labels['grpc_code'] === code);
}

/** Undefined for a failure that is too rare to show a fault. All numbers here are Quorum defaults. */
export function severityOf(failure: Failure, limits: FailureLimits): 'error' | 'warning' | undefined {
	const { watch, method, code, count, total, before, inCluster } = failure;
	const percent = (count / total) * 100;
	// One application can fail completely beside others that send far more.
	const isSteady = inCluster >= Math.max(20, 2 * watch.seconds);
	// A client that retries slowly shows in the counter since the start.
	const isLasting = before >= 20 && percent === 100 && !occasionalCodes.has(code);
	// Nobody sends a wrong password on purpose, and other clients can sign in beside the one that does.
	const isLockedOut = method === 'Authenticate' && code === 'InvalidArgument' && (count >= 3 || before >= 20);
	const isEnough = isLockedOut || (monitoringMethods.has(method) ? count >= 5 : count >= 3 || isLasting);
	const isFault = occasionalCodes.has(code)
		? percent >= 50 || (isSteady && percent > limits.warnPercent)
		: percent > limits.warnPercent || (isSteady && !isOfServer(failure));
	if (!isEnough || !isFault) {
		return undefined;
	}
	return percent > limits.errorPercent ? 'error' : 'warning';
}

export function isLearner({ first, second }: Watch): boolean {
	return [first, second].some(samples => sampleValue(samples, 'etcd_server_is_learner') === 1);
}

/** Whether the member could not serve the request. Otherwise it rejected it, and the client must change. */
export function isOfServer({ watch, code }: Failure): boolean {
	return code === 'Canceled' || (serverErrorCodes.includes(code) && code !== 'FailedPrecondition' && !isLearner(watch));
}

export function failureMessage({ watch, method, code, count, total }: Failure): string {
	return t(
		'{0}: {1} of {2} {3} {2|request|requests} failed with {4} in {5}.',
		labelOf(watch.reply),
		count,
		total,
		method,
		code,
		formatDuration(watch.seconds * 1000),
	);
}
