import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { finish } from '../base/node/yielding.ts';
import { isEnabled } from '../engine/check.ts';
import type { Collected } from '../engine/collect.ts';
import { diagnosing } from '../engine/diagnose.ts';
import { explain } from '../engine/explain.ts';
import { listFailures } from '../engine/failures.ts';
import { removingSecrets } from '../engine/redact.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { findBetterCopy } from '../etcd/analysis/copies/better-copy.ts';
import { withGivenQuota } from '../etcd/analysis/given-quota.ts';
import { notesOnLocalMembers } from '../etcd/analysis/local-members.ts';
import { stateOf } from '../etcd/analysis/state.ts';
import { votesOf } from '../etcd/analysis/votes.ts';
import { quorum, respondingVoters } from '../etcd/steps/steps.ts';
import type { ClusterState } from '../model/cause.ts';
import type { FileErrors } from '../model/derived-facts.ts';
import type { Facts } from '../model/facts.ts';
import { commandWriter } from './command-writer.ts';
import type { DiagnoseOptions, Run } from './diagnosis.ts';
import { createLeadFinder } from './leads/find-leads.ts';
import type { LeadSource } from './leads/lead-source.ts';
import { memberSource } from './leads/sources/members.ts';
import type { FilesOfHosts } from './nodes/files-of-hosts.ts';
import { chooseEtcdRules, hasKubernetes, type ChooseRules } from './rules.ts';
import { addToHistory, readRunHistory } from './runs/run-history.ts';
import { addingRevisions } from './states/add-changes.ts';
import { compareWithEarlier } from './states/earlier-state.ts';
import { isDataUncompared, listUnreadSources } from './unread-sources.ts';

/** The source of the facts, with its remarks about the run. */
export interface Judged extends Pick<Connection, 'name' | 'skipVerify'> {
	readonly notes?: readonly string[];
	/** Another program wrote them down at some time, so they do not show who has the data now. */
	readonly isSaved?: true;
}
export type Judging = Pick<DiagnoseOptions, 'settings' | 'only' | 'access' | 'ownFiles' | 'quotaBytes' | 'states'>;

/** `judgeAsked` with the earlier runs of the same cluster on this machine. */
export async function judgeLive(
	asked: Collected,
	secrets: readonly string[],
	source: Judged,
	options: DiagnoseOptions,
	takenAt: number,
	signal: AbortSignal,
): Promise<Run> {
	const history = await readRunHistory(asked.facts);
	const facts = { ...asked.facts, earlierSizes: history.sizes };
	const run = await judgeAsked({ ...asked, facts }, secrets, source, options, takenAt, signal);
	return addToHistory(run, history, options);
}

/** Judges collected facts, and loads only the rules for them. Yields to the event loop, so that the run can be canceled. */
export async function judgeAsked(
	asked: Collected,
	secrets: readonly string[],
	source: Judged,
	options: Judging,
	takenAt: number,
	signal: AbortSignal,
): Promise<Run> {
	// Secrets are removed first: everything below is shown, saved and shared.
	return judgeWithoutSecrets(await finish(removingSecrets(asked, secrets), signal), source, options, takenAt, signal);
}

/** `judgeAsked` for facts whose secrets were removed when they were read. */
export async function judgeWithoutSecrets(
	collected: Collected,
	source: Judged,
	options: Judging,
	takenAt: number,
	signal: AbortSignal,
): Promise<Run> {
	const { hosts, logs } = collected.facts;
	const isOnlyEtcd =
		!hasKubernetes(collected) && !hosts && !logs?.length && !options.ownFiles && options.only.length === 0;
	const chooseRules = isOnlyEtcd ? chooseEtcdRules : (await import('./checks-for.ts')).chooseRules;
	const hostFiles = hosts && (await import('./nodes/files-of-hosts.ts')).parseFilesOfHosts(hosts);
	const leadSources = isOnlyEtcd ? [memberSource] : (await import('./leads/sources/index.ts')).leadSources;
	const loaded = { chooseRules, hostFiles, leadSources };
	if (!options.states) {
		return finish(judging(collected, source, options, takenAt, loaded), signal, 1);
	}
	const run = await finish(judgingPresent(collected, source, options, takenAt, loaded), signal, 1);
	return compareWithEarlier(run, options.states, leadSources, signal);
}

interface Loaded {
	readonly chooseRules: ChooseRules;
	readonly hostFiles: FilesOfHosts | undefined;
	/** Default: only the members. */
	readonly leadSources?: readonly LeadSource[];
}

/** The run of facts that are compared with no earlier state. */
export function* judging(
	collected: Collected,
	source: Judged,
	options: Judging,
	takenAt: number,
	loaded: Loaded,
): Generator<void, Run> {
	const run = yield* judgingPresent(collected, source, options, takenAt, loaded);
	return yield* addingRevisions(run, listFailures(explain(run.report)), loaded.leadSources ?? [memberSource]);
}

/** The one way from the facts of a cluster to its report. */
function* judgingPresent(
	given: Collected,
	source: Judged,
	options: Judging,
	takenAt: number,
	{ chooseRules, hostFiles, leadSources = [memberSource] }: Loaded,
): Generator<void, Run> {
	const { settings, only, access, ownFiles, quotaBytes, states } = options;
	const quota = withGivenQuota(given.facts, quotaBytes);
	const facts =
		ownFiles && quota.facts.manifests ? { ...quota.facts, manifests: ownFiles.specs(quota.facts) } : quota.facts;
	const collected = { ...given, facts };
	const caFile = access?.etcd?.caFile ?? '';
	const writer = commandWriter({ ...facts, caFile }, access);
	const { checks, notes: notesOfRules = [], emptyFounders, ...rules } = yield* chooseRules(collected, writer, only);
	const state = stateOf(facts);
	const off = checks.filter(check => !isEnabled(check, settings)).map(({ id }) => id);
	const notes = [
		...(off.length > 0 ? [t('The setting quorum.severity disables these checks: {0}', off.join(', '))] : []),
		...(source.skipVerify
			? [t('TLS certificates were not verified: the responses may come from a different server.')]
			: []),
		...notesOfRules,
		...notesOnMembers(facts, state),
		...quota.notes,
		...(source.notes ?? []),
	];
	const planOptions = writer
		.quorum(quorum(respondingVoters({ statuses: facts.statuses ?? [] })))
		?.replace(/^quorum /, '');
	const fileErrors = joinErrors([
		...(ownFiles ? [ownFiles.errors({ now: takenAt, ...quota.facts }, settings)] : []),
		...(only.length === 0 && hostFiles ? hostFiles.errors(settings, takenAt) : []),
	]);
	const isSaved = source.isSaved || facts.savedObjects;
	const unreadSources = isSaved ? [] : listUnreadSources(collected, { state, kubernetes: rules.kubernetes });
	const report = yield* diagnosing(checks, { ...collected, facts: { ...facts, fileErrors, caFile } }, settings, {
		writer,
		...rules,
		name: source.name,
		takenAt,
		notes,
		findCopy: steps => {
			const copy = findBetterCopy(steps, facts, emptyFounders);
			return copy === 'known' && isSaved ? 'unseen' : copy;
		},
		votes: votesOf(facts),
		leadFinder: createLeadFinder(facts, leadSources),
		...(state && { state }),
		...(unreadSources.length > 0 && { unreadSources }),
		...(!isSaved && isDataUncompared(facts, checks, settings) && { isDataUncompared: true }),
		...(planOptions && { planOptions }),
	});
	const judgedWith = { only, ownFiles, quotaBytes, states, ...(access && { access }) };
	return { collected, report: hostFiles?.place(report) ?? report, checks, options: judgedWith };
}

function joinErrors(all: readonly FileErrors[]): FileErrors {
	return {
		errors: all.flatMap(({ errors }) => errors),
		warnings: all.flatMap(({ warnings = [] }) => warnings),
		staticPods: all.flatMap(({ staticPods }) => staticPods),
		crashes: all.flatMap(({ crashes }) => crashes),
	};
}

function notesOnMembers(facts: Partial<Facts>, state: ClusterState | undefined): string[] {
	const onlyLocal = notesOnLocalMembers(facts);
	// With discovery, a member that was not queried advertises the address of another one.
	const isDiscovered = facts.etcdAccess !== undefined || facts.endpoints?.some(({ source }) => source !== 'given');
	if (state?.notQueried === undefined || onlyLocal.length > 0 || isDiscovered) {
		return onlyLocal;
	}
	return [
		forFrontEnd({
			commandLine: t(
				'Not queried: {0} of {1} {1|member|members}, because no given endpoint leads to them. Add their URLs. `--discover` does so if the URLs that they advertise work from here.',
				state.notQueried,
				state.members,
			),
			editor: t(
				'Not queried: {0} of {1} {1|member|members}, because no given endpoint leads to them. Add their URLs to the connection.',
				state.notQueried,
				state.members,
			),
		}),
	];
}
