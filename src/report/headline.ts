import { formatDuration } from '../base/duration.ts';
import { mainCauseOf, type Explained, type ExplainedCause } from '../engine/explain.ts';
import type { ClusterState, KubernetesState } from '../model/cause.ts';
import { briefProblem } from './problem-words.ts';
import { t } from '../base/localize.ts';

type HeadlineInput = Pick<Explained, 'state' | 'kubernetes' | 'causes' | 'crashed' | 'isPartial' | 'hostSummary'> &
	Partial<Pick<Explained, 'risks' | 'hygiene' | 'members'>>;

/** State and main cause, or else the worst finding. Undefined for files without a cause, which have no state. */
export function headlineOf(known: HeadlineInput): string | undefined {
	const { causes, risks = [], hygiene = [], members = [] } = known;
	const sentence = stateAndCause(known);
	const error = [...risks, ...hygiene].find(({ severity }) => severity === 'error');
	const worst = error ?? (causes.length === 0 ? risks[0] : undefined);
	if (sentence === undefined || worst === undefined || causes.some(cause => !canWait(cause, known))) {
		return sentence;
	}
	const problem = briefProblem(worst, members);
	if (error === undefined) {
		return t('{0} Warning: {1}', sentence, problem);
	}
	return showsTrouble(known) ? t('{0} Error: {1}', sentence, problem) : problem;
}

/** Otherwise, the sentence about the state sounds healthy. */
function showsTrouble({ state, kubernetes, causes, crashed, hostSummary }: HeadlineInput): boolean {
	const isFailing = kubernetes?.isReady === false || state?.reads === 'fail' || state?.writes === 'fail';
	const hasLostPod = kubernetes?.etcdPods !== undefined && (state === undefined || state.reads === 'unknown');
	return isFailing || hasLostPod || causes.length > 0 || crashed !== undefined || hostSummary !== undefined;
}

/** A cause as a sentence of its own. */
export function causeSentence({ effect, because }: Pick<ExplainedCause, 'effect' | 'because'>): string {
	return effect === undefined ? t('Cause: {0}.', because) : t('{0} because {1}.', effect, because);
}

/** The sentences below the title of a cause. The headline has the first of them for the main cause. */
export function sentencesOf(cause: ExplainedCause, known: Pick<Explained, 'causes' | 'state'>): readonly string[] {
	return cause === mainCauseOf(known) ? cause.evidence : [causeSentence(cause), ...cause.evidence];
}

function stateAndCause(known: HeadlineInput): string | undefined {
	const { state, kubernetes, causes, crashed, isPartial, hostSummary } = known;
	const first = mainCauseOf({ causes, ...(state && { state }) });
	const isFailing = state?.reads === 'fail' || state?.writes === 'fail' || kubernetes?.isReady === false;
	if (crashed && !first && !isFailing) {
		return t('The result is incomplete because of a bug in Quorum.');
	}
	if (isPartial && !first && !isFailing) {
		return t('Some files were not read.');
	}
	if (first?.effect !== undefined) {
		return causeSentence(first);
	}
	if (!first && hostSummary !== undefined) {
		return hostSummary;
	}
	if (first?.cause === 'kubernetes/api-server-silent') {
		return t('The API server does not respond.');
	}
	if (kubernetes && (state === undefined || state.reads === 'unknown')) {
		const works = worksOf(kubernetes);
		if (!kubernetes.isReady && first?.impact === 'outage') {
			return t('The API server responds, but is not ready because {0}.', first.because);
		}
		const but = first?.because ?? lackOf(kubernetes);
		return but === undefined ? t('{0}.', works) : t('{0}, but {1}.', works, but);
	}
	if (!first) {
		const lack = state?.reads === 'work' && state.writes !== 'fail' ? workloadsLack(kubernetes) : undefined;
		return state && (lack === undefined ? stateSentence(state) : t('{0} Note: {1}.', stateSentence(state), lack));
	}
	if (state?.reads === 'unknown') {
		return uncheckedSentence(state, first, known);
	}
	return state ? sentenceOf(state, first) : causeSentence(first);
}

const refusals = ['etcd/authentication-required', 'etcd/permission-denied', 'etcd/tls-refused', 'etcd/not-etcd'];

/** Only a cause that keeps Quorum from the members is a reason for this. Metrics can show others without access. */
function uncheckedSentence(
	state: ClusterState,
	first: ExplainedCause,
	{ causes, members = [] }: HeadlineInput,
): string {
	const explaining = (checks: readonly string[]) =>
		[first, ...causes].find(({ findings }) => findings.some(({ check }) => checks.includes(check)));
	const access =
		causes.find(({ cause }) => cause === 'etcd/access-refused') ??
		explaining(refusals) ??
		(members.some(({ reachable }) => reachable) ? undefined : explaining(['etcd/member-unreachable']));
	const sentence = access ? t('The cluster could not be checked because {0}.', access.because) : stateSentence(state);
	return access === first ? sentence : t('{0} Note: {1}.', sentence, first.because);
}

function lackOf(kubernetes: KubernetesState): string | undefined {
	const { etcdPods } = kubernetes;
	return etcdPods ? t('{0} of {1} etcd pods are ready', etcdPods.ready, etcdPods.all) : workloadsLack(kubernetes);
}

/** No check may know why, or they may be starting. The cluster must not sound healthy either way. */
function workloadsLack(kubernetes: KubernetesState | undefined): string | undefined {
	const count = kubernetes?.unreadyWorkloads;
	if (count === undefined) {
		return undefined;
	}
	return count === 1 ? t('1 workload has no ready pod') : t('{0} workloads have no ready pod', count);
}

function worksOf({ isReady, nodes, readyNodes }: KubernetesState): string {
	const works = isReady ? t('The API server works') : t('The API server responds, but is not ready');
	return nodes === undefined || readyNodes === undefined
		? works
		: t('{0}, {1} of {2} nodes are ready', works, readyNodes, nodes);
}

function sentenceOf(state: ClusterState, { because, impact }: ExplainedCause): string {
	if (state.reads === 'fail') {
		return t('Reads and writes fail because {0}.', because);
	}
	if (state.writes === 'fail') {
		return t('Writes fail because {0}.', because);
	}
	if (impact === 'api-server') {
		return t('etcd works, but the API server does not because {0}.', because);
	}
	return impact === 'redundancy' && state.tolerates === 0
		? t('{0}, but one more failure loses quorum because {1}.', worksIn(state), because)
		: t('{0}, but {1}.', worksIn(state), because);
}

function worksIn({ writes }: ClusterState): string {
	return writes === 'work' ? t('Reads and writes work') : t('Reads work');
}

function stateSentence(state: ClusterState): string {
	if (state.reads === 'unknown') {
		return t('It is not known whether reads and writes work.');
	}
	if (state.reads === 'fail') {
		return t('Reads and writes fail: {0} of {1} members are healthy.', state.healthy, state.members);
	}
	if (state.writes === 'fail') {
		return t('Reads work, but writes fail.');
	}
	const parts = [
		worksIn(state),
		t('{0} of {1} members are healthy', state.healthy, state.members),
		...(state.notQueried === undefined ? [] : [t('{0} not queried', state.notQueried)]),
		...(state.tolerates === undefined ? [] : [toleranceOf(state.tolerates)]),
		...(state.writes === 'none' ? [t('no writes in the last {0}', formatDuration(state.windowMs))] : []),
	];
	return t(
		'{0}.',
		parts.reduce((before, part) => t('{0}, {1}', before, part)),
	);
}

function toleranceOf(failures: number): string {
	switch (failures) {
		case 0:
			return t('the cluster tolerates no failure');
		case 1:
			return t('the cluster tolerates 1 failure');
		default:
			return t('the cluster tolerates {0} failures', failures);
	}
}

type State = Pick<Explained, 'state' | 'kubernetes'>;

/** How soon someone must act. */
export function urgencyOf(cause: Pick<ExplainedCause, 'impact'>, known: State): string {
	return canWait(cause, known) ? t('can wait until morning') : t('act now');
}

/** Never if the cluster did not respond, because then requests can fail. */
export function canWait({ impact }: Pick<ExplainedCause, 'impact'>, { state, kubernetes }: State): boolean {
	const isUnknown = state?.reads === 'unknown' && kubernetes === undefined;
	return !isUnknown && (impact === 'load' || (impact === 'redundancy' && (state?.tolerates ?? 0) > 0));
}
