import { formatBytes, MiB } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import type { Word } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { answersOf } from '../../model/reply.ts';
import { increaseOf, increasesOf, sampleValue, totalOf, watchOf } from './counters.ts';
import { handledRequests, isLearner, withCode, withMethod, type Failure } from './failed-requests.ts';
import { nameOf } from './names.ts';

export interface Meaning {
	/** Completes "Put requests fail because …". */
	readonly because: string;
	readonly remedy: string;
	/** The flags of etcd that control it. */
	readonly flags?: readonly string[];
	/** Arguments of etcdctl commands that show more and change nothing. */
	readonly look?: readonly (readonly Word[])[];
	/** Arguments of the etcdctl commands that correct it. */
	readonly fix?: { readonly text: string; readonly warning: string; readonly commands: readonly (readonly Word[])[] };
}

type AuthFacts = Partial<Pick<Facts, 'authentication' | 'anonymousReads' | 'metrics'>>;

interface Row {
	readonly codes: readonly string[];
	/** Default: all. */
	readonly methods?: readonly string[];
	/** Undefined if the other facts do not fit. */
	explain(failure: Failure, facts: AuthFacts): Meaning | undefined;
}

const usesLease = ['Put', 'Txn', 'LeaseKeepAlive', 'LeaseTimeToLive', 'Lock', 'Campaign'];

/** The first row that fits applies. Source of the codes: api/v3rpc/rpctypes/error.go of etcd. */
const rows: readonly Row[] = [
	{
		codes: ['FailedPrecondition', 'Unavailable'],
		explain: ({ watch }) =>
			isLearner(watch)
				? {
						because: t('a client uses a learner, which does not serve them'),
						remedy: t('Remove the learner from the endpoints of the client until it is promoted.'),
					}
				: undefined,
	},
	{
		codes: ['PermissionDenied'],
		explain: () => ({
			because: t('the user of a client is denied permission'),
			remedy: t(
				'Compare the roles of this user with the keys that the client uses. Maintenance requests need the role root. With client certificates, the user is the common name.',
			),
			look: [
				['user', 'list'],
				['user', 'get', '--detail', { variable: 'CLIENT_USER' }],
			],
			// A grant to an existing role would replace its permission for the same keys.
			fix: {
				text: t(
					'If the client should have this access, give its user a new role. ROLE is a name that no role has yet, and ACCESS is read, write or readwrite.',
				),
				warning: t(
					'The user gets this access to all keys that start with PREFIX. To take it back, delete the new role.',
				),
				commands: [
					['role', 'add', { variable: 'ROLE' }],
					[
						'role',
						'grant-permission',
						'--prefix=true',
						{ variable: 'ROLE' },
						{ variable: 'ACCESS' },
						{ variable: 'PREFIX' },
					],
					['user', 'grant-role', { variable: 'CLIENT_USER' }, { variable: 'ROLE' }],
				],
			},
		}),
	},
	{ codes: ['Unauthenticated'], explain: explainLoneRejection },
	{
		codes: ['Unauthenticated'],
		explain: () => ({
			because: t('a client sends an invalid or expired auth token'),
			remedy: t(
				'Restart the client, so that it signs in again, and make it renew its token. A simple token ends if it is unused for --auth-token-ttl, and can end with a restart of etcd. With JWT, all members need the same keys in --auth-token.',
			),
			flags: ['auth-token-ttl', 'auth-token'],
		}),
	},
	{
		codes: ['InvalidArgument'],
		methods: ['Authenticate'],
		explain: () => ({
			because: t('a client signs in with a wrong password or user name'),
			remedy: t('Give the client the current password. The log of the member has the name of the user.'),
			look: [['user', 'list']],
		}),
	},
	{ codes: ['InvalidArgument'], explain: explainInvalid },
	{
		codes: ['OutOfRange'],
		methods: ['LeaseGrant'],
		explain: () => ({
			because: t('a client asks for a lease TTL that is too large'),
			remedy: t('Correct the TTL in the client. Its unit is seconds.'),
		}),
	},
	{ codes: ['OutOfRange'], explain: explainRevision },
	{
		codes: ['NotFound'],
		methods: usesLease,
		explain: () => ({
			because: t('a client uses a lease that has expired or was revoked'),
			remedy: t(
				'Restart the client, so that it gets a new lease. It must renew its lease within the TTL, and replace one that is not found.',
			),
		}),
	},
	{
		codes: ['ResourceExhausted'],
		explain: () => ({
			because: t('etcd has too many requests to apply, or no space left in its quota'),
			remedy: t('Look for a NOSPACE alarm. If there is none, reduce the load of the clients that write the most.'),
			flags: ['quota-backend-bytes'],
			look: [['alarm', 'list']],
		}),
	},
	{
		codes: ['DeadlineExceeded', 'Canceled'],
		explain: () => ({
			because: t('a client times out or cancels them before etcd responds'),
			remedy: t(
				'Raise the timeout of the client, or make its requests smaller. Check the disk latency of the members.',
			),
		}),
	},
	{
		codes: ['Unknown'],
		explain: () => ({
			because: t('a client times out before etcd responds, or etcd returns an error without a code'),
			remedy: t('Read the error in the log of the client. If it is a deadline, raise the timeout of the client.'),
		}),
	},
	{
		codes: ['Unavailable'],
		explain: () => ({
			because: t('they time out in etcd, or the leader changes'),
			remedy: t('Check the disk latency of the members, and the network between them.'),
		}),
	},
];

/** etcd counts only the method and the code, so a meaning names every reason that the other facts allow. */
export function meaningOf(failure: Failure, facts: AuthFacts): Meaning {
	const { code, method } = failure;
	for (const row of rows.filter(({ codes, methods }) => codes.includes(code) && (methods?.includes(method) ?? true))) {
		const meaning = row.explain(failure, facts);
		if (meaning) {
			return meaning;
		}
	}
	return {
		because: t('etcd rejects them'),
		remedy: t('Find the client whose log has the code {0}. The error there gives the reason.', code),
	};
}

/** Undefined if it is not known. */
function isAuthEnabled({ authentication = [], anonymousReads = [] }: AuthFacts): boolean | undefined {
	const reads = answersOf(anonymousReads).map(({ answer }) => answer);
	const states = answersOf(authentication).map(({ answer }) => answer.enabled);
	if (states.includes(true) || reads.some(({ refusedBy }) => refusedBy === 'authentication')) {
		return true;
	}
	return states.length > 0 || reads.some(({ accepted }) => accepted) ? false : undefined;
}

/** One member rejects most tokens, while another one serves as many such requests. */
function explainLoneRejection(
	{ watch, method, count, total, inCluster }: Failure,
	facts: AuthFacts,
): Meaning | undefined {
	const served = answersOf(facts.metrics ?? [])
		.filter(({ memberId }) => memberId !== watch.reply.memberId)
		.flatMap(reply => watchOf(reply) ?? [])
		.map(other => totalOf(withMethod(withCode(increasesOf(other, handledRequests), 'OK'), method)));
	// Monitoring tools read from all members.
	if (inCluster > count || 2 * count < total || served.every(each => each < Math.max(10, count / 2))) {
		return undefined;
	}
	const name = nameOf(watch.reply);
	return {
		because: t(
			'only {0} rejects auth tokens: its --auth-token differs from the others, or its client has an expired token',
			name,
		),
		remedy: t(
			'Compare --auth-token of {0}, and its JWT key files, with those of the other members. If they differ, correct them and restart {0}, only while the cluster tolerates a failure. Otherwise, restart the client, so that it signs in again.',
			name,
		),
		flags: ['auth-token'],
	};
}

/** The default of --max-request-bytes is 1.5 MiB. A limit below 16 KiB is not realistic. */
const [surelyLarge, surelySmall] = [MiB, MiB / 64];

function explainInvalid({ watch, method, count, total }: Failure, facts: AuthFacts): Meaning {
	const received = increaseOf(watch, 'etcd_network_client_grpc_received_bytes_total');
	const stored = increaseOf(watch, 'etcd_debugging_mvcc_total_put_size_in_bytes');
	const isWrite = method === 'Put' || method === 'Txn';
	const tooLarge = {
		because: t('the requests of a client are too large'),
		remedy: t(
			'Make the values of this client smaller, or raise --max-request-bytes (default: 1.5 MiB). Restart one member at a time, and only while the cluster tolerates a failure.',
		),
		flags: ['max-request-bytes'],
	};
	// Without successful writes here, what was stored came through other members.
	const bytesEach = (count === total ? received : received - stored) / count;
	if (isWrite && bytesEach >= surelyLarge) {
		const size = formatBytes(Math.round(bytesEach));
		return { ...tooLarge, because: t('the requests of a client are too large, about {0} each', size) };
	}
	const possible: Meaning[] = [];
	if (isAuthEnabled(facts) !== false) {
		possible.push({
			because: t('a client sends no user name although authentication is required'),
			remedy: t(
				'Give the client a user and password. If it has them, restart it: its token can be older than a change of users or roles.',
			),
		});
	}
	// Reads have no such limits, so a client whose reads fail too has one fault, not two.
	const invalidReads = totalOf(withMethod(withCode(increasesOf(watch, handledRequests), 'InvalidArgument'), 'Range'));
	if (isAuthEnabled(facts) === true && invalidReads - (watch.reply.answer.ownFailures?.['Range'] ?? 0) >= 5) {
		return eitherOf(possible);
	}
	if (method === 'Txn') {
		possible.push({
			because: t('a transaction has too many operations or a duplicate key'),
			remedy: t(
				'Split the transactions of the client, or raise --max-txn-ops (default: 128). Restart one member at a time, and only while the cluster tolerates a failure.',
			),
			flags: ['max-txn-ops'],
		});
	}
	if (isWrite && bytesEach >= surelySmall) {
		possible.unshift(tooLarge);
	}
	return eitherOf(possible);
}

function eitherOf(possible: readonly Meaning[]): Meaning {
	if (possible.length === 0) {
		return {
			because: t('a client sends invalid arguments, such as an empty key'),
			remedy: t('Find the client whose log has the code {0}. The error there gives the reason.', 'InvalidArgument'),
		};
	}
	return possible.reduce((a, b) => ({
		because: t('{0}, or {1}', a.because, b.because),
		remedy: t('{0} Otherwise: {1}', a.remedy, b.remedy),
		flags: [...(a.flags ?? []), ...(b.flags ?? [])],
	}));
}

function explainRevision({ watch }: Failure): Meaning {
	const compacted = sampleValue(watch.second, 'etcd_debugging_mvcc_compact_revision') ?? Infinity;
	const remedy = t(
		'Restart the client, so that it reads the current revision. It must do that after a compaction or a restore. If it needs older revisions, keep them longer with --auto-compaction-retention.',
	);
	return {
		because:
			compacted > 0
				? t('a client asks for a revision that is compacted, or does not exist yet')
				: t('a client asks for a future revision, as after a restore of etcd'),
		remedy,
		flags: ['auto-compaction-retention'],
	};
}
