import type { CheckId } from '../model/check-ids.ts';
import { isAboutApplication, isOfApplications } from './applications.ts';
import { mainCauseOf, type Explained, type ExplainedCause, type ProblemGroup } from './explain.ts';
import { canWait } from './urgency.ts';

/**
 * Whether the cluster works. `api-server-works`: nothing is known of etcd. `partly-read`: what responded works, but a whole source
 * could not be read. `not-queried`: files and logs.
 */
export type ClusterStatus =
	| 'reads-fail'
	| 'writes-fail'
	| 'api-server-silent'
	| 'api-server-not-ready'
	| 'works'
	| 'api-server-works'
	| 'partly-read'
	| 'unknown'
	| 'not-queried';

/** What the first line of a report says. */
export interface FirstLine {
	readonly status: ClusterStatus;
	/** The cause with the worst impact. */
	readonly cause: ExplainedCause | undefined;
	/** How many further causes of an outage there are, so that `cause` is not the whole reason. */
	readonly otherOutages: number;
	/** Why the status is unknown. */
	readonly blocker: ExplainedCause | undefined;
	/** The worst finding without a cause, unless a cause matters more. Never a possible improvement. */
	readonly problem: ProblemGroup | undefined;
	/** Control plane pods and nodes that are not ready, unless `problem` or a cause is about them, or one cannot wait. */
	readonly notReady: readonly string[];
	/** Why the report may lack a cause. */
	readonly gap: 'crashed' | 'files-unread' | undefined;
}

/** A run in progress has only the state. */
export type FirstLineInput = Pick<Explained, 'causes'> & Partial<Explained>;

const failing: readonly ClusterStatus[] = ['reads-fail', 'writes-fail', 'api-server-silent', 'api-server-not-ready'];

export function isFailing(status: ClusterStatus): boolean {
	return failing.includes(status);
}

export function decideFirstLine(explained: FirstLineInput): FirstLine {
	const { causes, risks = [], crashed, isPartial } = explained;
	const cause = mainCauseOf(explained);
	const status = decideStatus(explained, cause);
	const hasUrgent = causes.some(each => !canWait(each, explained));
	const matters = ({ findings }: ProblemGroup): boolean => !hasUrgent || !findings.every(isAboutApplication);
	const problem = cause ? risks.find(each => each.severity === 'error' && matters(each)) : risks[0];
	const gap = crashed ? 'crashed' : isPartial ? 'files-unread' : undefined;
	const canAllWait = causes.every(each => canWait(each, explained) || isOfApplications(each));
	const named = [...(cause?.findings ?? []), ...(problem?.findings ?? [])];
	const isNamed = (name: string): boolean =>
		named.some(({ subject }) => subject.kind === 'object' && subject.name === name);
	const notReady = canAllWait && !isFailing(status) ? (explained.kubernetes?.notReady ?? []) : [];
	return {
		status,
		cause,
		otherOutages: causes.filter(each => each !== cause && each.impact === 'outage').length,
		blocker: cause && status === 'unknown' ? findBlocker([cause, ...causes], explained) : undefined,
		problem: canAllWait ? problem : undefined,
		notReady: notReady.filter(name => !isNamed(name)),
		gap: cause || isFailing(status) ? undefined : gap,
	};
}

function decideStatus(explained: FirstLineInput, cause: ExplainedCause | undefined): ClusterStatus {
	const { state, kubernetes, unreadSources } = explained;
	if (cause?.cause === 'kubernetes/api-server-silent') {
		return 'api-server-silent';
	}
	if (state?.reads === 'fail') {
		return 'reads-fail';
	}
	if (state?.writes === 'fail') {
		return 'writes-fail';
	}
	if (kubernetes?.isReady === false) {
		return 'api-server-not-ready';
	}
	if (unreadSources && (state?.reads === 'work' || kubernetes)) {
		return 'partly-read';
	}
	if (state?.reads === 'work') {
		return 'works';
	}
	return kubernetes ? 'api-server-works' : state ? 'unknown' : 'not-queried';
}

const refusals: readonly CheckId[] = [
	'etcd/authentication-required',
	'etcd/permission-denied',
	'etcd/tls-refused',
	'etcd/not-etcd',
];

/** The cause that keeps Quorum from the members. Metrics can show other causes without access. */
function findBlocker(causes: readonly ExplainedCause[], { members = [] }: FirstLineInput): ExplainedCause | undefined {
	const explaining = (checks: readonly CheckId[]) =>
		causes.find(({ findings }) => findings.some(({ check }) => checks.includes(check)));
	return (
		causes.find(({ cause }) => cause === 'etcd/access-refused') ??
		explaining(refusals) ??
		(members.some(({ reachable }) => reachable) ? undefined : explaining(['etcd/member-unreachable']))
	);
}
