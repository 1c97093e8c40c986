import { patientTimeout } from '../base/node/patient-timeout.ts';
import { finish } from '../base/node/yielding.ts';
import { etcdProbes } from '../etcd/client/probes.ts';
import { checks } from '../etcd/checks/index.ts';
import { hostChecks } from '../host/checks/index.ts';
import { atOnce } from '../base/at-once.ts';
import { isEnabled, paramsOf, type Check, type CheckSettings } from '../engine/check.ts';
import { collect, type Collected } from '../engine/collect.ts';
import { kubernetesStateOf } from '../kubernetes/analysis/state.ts';
import { notesOnSets } from '../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { notesOnLocalMembers } from '../etcd/analysis/local-members.ts';
import { reportInSet } from './stateful-set/set-advice.ts';
import { withGivenQuota } from '../etcd/analysis/given-quota.ts';
import { stateOf } from '../etcd/analysis/state.ts';
import type { Connection } from '../etcd/analysis/connection.ts';
import { diagnosing, factsNeeded, type CheckVerdict, type Report } from '../engine/diagnose.ts';
import { readingEvents } from '../kubernetes/events/events.ts';
import { ExpectedError } from '../base/errors.ts';
import { notesOn, unreachableIn } from '../kubernetes/analysis/etcd/etcd-route-facts.ts';
import type { ComponentSpec, FactName, Facts, LiveProbes, Probes } from '../model/facts.ts';
import { presentIdOf } from '../model/former-check-ids.ts';
import { removingSecrets } from '../engine/redact.ts';
import { t } from '../base/localize.ts';
import { allCauses, allChecks, causesFor, checksFor } from './checks-for.ts';
import { withAccessLimits } from './beyond-access.ts';
import { provedPart } from './early-report.ts';
import { trackProgress } from './track-progress.ts';
import { withFormerMembers } from './nodes/former-member-cause.ts';
import { recentChangesOf } from './recent-changes.ts';
import { snapshotsKnownHere } from '../storage/inspect/snapshots/known-here.ts';
import type { KeptRun } from '../report/kept-run.ts';
import { addToHistory, readRunHistory } from './runs/run-history.ts';
import {
	type Secrets,
	accessOf,
	clientsOf,
	endpointsOf,
	givenMetricsUrls,
	metricsUrls,
} from '../etcd/client/connect.ts';
import { votesOf } from '../etcd/analysis/votes.ts';
import { commandWriter, type CommandAccess } from './command-writer.ts';
import { quorum, respondingVoters } from '../etcd/steps/steps.ts';

export interface DiagnoseOptions {
	/** Time limit per member in milliseconds, without the metrics window. */
	readonly timeoutMs: number;
	readonly windowMs: number;
	readonly deep: boolean;
	readonly settings: CheckSettings;
	/** IDs of the checks to run; empty for all. */
	readonly only: readonly string[];
	/** Number of runs to keep per cluster on this machine. Without it, nothing is stored. */
	readonly keepRuns?: number;
	/** Space quota of the members that report none. */
	readonly quotaBytes?: number | undefined;
	/** Also read the logs of healthy etcd pods. */
	readonly withLogs?: boolean;
	/** For the commands in actions. */
	readonly access?: CommandAccess;
	readonly ownFiles?: OwnFiles | undefined;
}

/** The user's files. Only the other facts can show which of them belong to the cluster. */
export interface OwnFiles {
	/** The fact `manifests` without the files of other clusters. */
	specs(facts: Partial<Facts>): readonly ComponentSpec[];
	errors(facts: Partial<Facts>): Facts['fileErrors'];
}

/** Callbacks of the user interface. */
export interface Host {
	readonly signal: AbortSignal;
	/** Number of checks whose facts are complete, number of all checks, and the current step in words. */
	progress(done: number, all: number, step: string): void;
	bug(error: unknown): void;
	/** Gets the causes that are proved before the window ends. The run waits for it before it ends. */
	readonly showEarly?: ((run: Run) => Promise<void>) | undefined;
}

export interface Run {
	readonly collected: Collected;
	readonly report: Report;
	/** Stored runs of the same cluster, oldest first. */
	readonly earlier?: readonly KeptRun[];
}

/** Queries a cluster and judges the answers. Throws `ExpectedError` if it could not start. */
export async function diagnoseCluster(
	connection: Connection,
	secrets: Secrets,
	manifests: readonly ComponentSpec[],
	options: DiagnoseOptions,
	host: Host,
): Promise<Run> {
	const chosen = chooseChecks(options.only);
	const access = await accessOf(connection, secrets);
	const budget = {
		timeoutMs: options.timeoutMs,
		signal: AbortSignal.any([host.signal, patientTimeout(options.timeoutMs)]),
	};
	const open = clientsOf(access, budget);
	try {
		const metricsClients = givenMetricsUrls(connection).map(url => open.clientOf(url));
		const endpoints = await endpointsOf(connection, budget, open.clientOf);
		const takenAt = Date.now();
		const known = options.ownFiles?.specs({ endpoints, manifests }) ?? manifests;
		const probes: LiveProbes = {
			now: async () => takenAt,
			manifests: async () => manifests,
			snapshots: () => snapshotsKnownHere(),
			...etcdProbes({
				endpoints,
				clients: endpoints.map(({ url }) => open.clientOf(url)),
				access,
				budget,
				runSignal: host.signal,
				windowMs: options.windowMs,
				deep: options.deep,
				hashLimitBytes: hashLimitOf(options.settings),
				metricsClients,
				metricsUrlsOf: endpoint => metricsUrls(endpoint, known),
			}),
		};
		const judging = { ...options, access: { ...options.access, etcd: connection } };
		const asked = await askFor(probes, chosen, options, host, {
			judgeEarly: soFar => judgeAsked(soFar, Object.values(secrets), connection, judging, takenAt, host.signal),
		});
		return await judgeLive(asked, Object.values(secrets), connection, judging, takenAt, host.signal);
	} finally {
		open.close();
	}
}

/** `judgeAsked` with the earlier runs of the same cluster on this machine. */
export async function judgeLive(
	asked: Collected,
	secrets: readonly string[],
	connection: Judged,
	options: DiagnoseOptions,
	takenAt: number,
	signal: AbortSignal,
): Promise<Run> {
	const history = await readRunHistory(asked.facts);
	const facts = { ...asked.facts, earlierSizes: history.sizes };
	const run = await judgeAsked({ ...asked, facts }, secrets, connection, options, takenAt, signal);
	return addToHistory(run, history, options);
}

/** Judges collected facts. Yields to the event loop, so that the editor stays responsive and the run can be canceled. */
export async function judgeAsked(
	asked: Collected,
	secrets: readonly string[],
	connection: Judged,
	options: Judging,
	takenAt: number,
	signal: AbortSignal,
): Promise<Run> {
	// Secrets are removed first: everything below is shown, saved and shared.
	const collected = await finish(removingSecrets(asked, secrets), signal);
	const run = await finish(judging(collected, connection, options, takenAt), signal, 1);
	// Imported only for hosts, because it loads the YAML library.
	return collected.facts.hosts ? (await import('./nodes/judge-hosts.ts')).withHosts(run, options) : run;
}

type Judged = Pick<Connection, 'name' | 'skipVerify'>;
type Judging = Pick<DiagnoseOptions, 'settings' | 'only' | 'access' | 'ownFiles' | 'quotaBytes'>;

/** Judges collected facts, now or from a recording. */
export function judgeRun(collected: Collected, connection: Judged, options: Judging, takenAt: number): Run {
	return atOnce(judging(collected, connection, options, takenAt));
}

function withOwnSpecs(all: Collected, { ownFiles }: Judging): Collected {
	return ownFiles && all.facts.manifests
		? { ...all, facts: { ...all.facts, manifests: ownFiles.specs(all.facts) } }
		: all;
}

function* judging(all: Collected, connection: Judged, options: Judging, takenAt: number): Generator<void, Run> {
	const quota = withGivenQuota(all.facts, options.quotaBytes);
	const collected = withOwnSpecs({ ...all, facts: quota.facts }, options);
	const chosen = chooseChecks(options.only, checksFor(collected));
	const off = chosen.filter(check => !isEnabled(check, options.settings)).map(({ id }) => id);
	const state = stateOf(collected.facts);
	const onlyLocal = notesOnLocalMembers(collected.facts);
	const notes = [
		...(off.length > 0 ? [t('The setting quorum.severity disables these checks: {0}', off.join(', '))] : []),
		...(connection.skipVerify
			? [t('TLS certificates were not verified: the responses may come from a different server.')]
			: []),
		...(collected.facts.etcdAccess ? notesOn(collected.facts.etcdAccess, collected.facts.apiServerMetrics) : []),
		...notesOnSets(collected.facts),
		...onlyLocal,
		...quota.notes,
		// With discovery, a member that was not queried advertises the address of another one.
		...(state?.notQueried === undefined ||
		onlyLocal.length > 0 ||
		collected.facts.etcdAccess ||
		collected.facts.endpoints?.some(({ source }) => source !== 'given')
			? []
			: [
					t(
						'Not queried: {0} of {1} members, because no given endpoint leads to them. Add their URLs. `--discover` does so if the URLs that they advertise work from here.',
						state.notQueried,
						state.members,
					),
				]),
	];
	const kubernetes = kubernetesStateOf(collected.facts);
	const writer = commandWriter(collected.facts, options.access);
	const about = {
		name: connection.name,
		takenAt,
		notes,
		causes: causesFor(collected),
		votes: votesOf(collected.facts),
		writer,
		changes: recentChangesOf(collected.facts),
		...(state && { state }),
		...(kubernetes && { kubernetes }),
	};
	yield* readingEvents(collected.facts.kubeEvents?.objects ?? []);
	const judged = yield* diagnosing(chosen, collected, options.settings, about);
	// With hosts, this follows their causes.
	const guarded = collected.facts.hosts ? judged : withFormerMembers(judged, collected.facts, writer);
	const report = reportInSet(guarded, collected.facts, writer);
	const voters = respondingVoters({ statuses: collected.facts.statuses ?? [] });
	const planOptions = writer.quorum(quorum(voters))?.replace(/^quorum /, '');
	const whole = withHiddenEtcd(planOptions ? { ...report, planOptions } : report, collected);
	return { collected, report: withAccessLimits(whole, collected) };
}

/** If a provider manages etcd, checks of etcd do not apply. */
function withHiddenEtcd(report: Report, { facts }: Collected): Report {
	const { distribution = 'unknown', evidence = '' } = facts.etcdAccess ?? {};
	const reason = distribution === 'managed' ? unreachableIn(distribution, evidence) : undefined;
	if (reason === undefined) {
		return report;
	}
	const hidden = ({ check, verdict }: CheckVerdict): CheckVerdict =>
		verdict.kind === 'unknown' &&
		(check.startsWith('etcd/') || verdict.reason === reason) &&
		!report.crashed?.includes(check)
			? { check, verdict: { kind: 'notApplicable', reason } }
			: { check, verdict };
	return { ...report, verdicts: report.verdicts.map(hidden) };
}

export function chooseChecks(only: readonly string[], all: readonly Check[] = checks): readonly Check[] {
	const ids = only.map(presentIdOf);
	const stranger = ids.find(id => ![...allChecks, ...hostChecks].some(check => check.id === id));
	if (stranger !== undefined) {
		throw new ExpectedError(t('Unknown check "{0}".', stranger));
	}
	return only.length === 0 ? all : all.filter(check => ids.includes(check.id));
}

interface Asking {
	/** Facts that no check needs. */
	readonly besides?: readonly FactName[];
	readonly judgeEarly?: (soFar: Collected) => Promise<Run>;
}

/** With less time left, the complete report follows at once. Quorum default. */
const minGainMs = 2000;

/** Runs the probes that the checks and causes need, and reports the progress. */
export async function askFor(
	probes: Partial<Probes>,
	asking: readonly Check[],
	{ settings, windowMs }: DiagnoseOptions,
	host: Host,
	{ besides = [], judgeEarly }: Asking = {},
): Promise<Collected> {
	const names = [...factsNeeded(asking, settings), ...besides, ...factsOfCauses(asking, probes)];
	const enabled = asking.filter(check => isEnabled(check, settings));
	const progress = trackProgress(enabled, probes.metrics ? windowMs : 0, (...now) => host.progress(...now));
	const windowEnd = Date.now() + windowMs;
	let showing: Promise<void> | undefined;
	const onInterim = (soFar: Collected): void => {
		if (judgeEarly && host.showEarly && windowEnd - Date.now() >= minGainMs) {
			showing = showProved(judgeEarly(soFar), host);
		}
	};
	try {
		return await collect(probes, names, host.signal, (_fact, error) => host.bug(error), { ...progress, onInterim });
	} finally {
		progress.stop();
		await showing;
	}
}

/** A failure does not end the run. */
async function showProved(judged: Promise<Run>, host: Host): Promise<void> {
	try {
		const run = await judged;
		const report = provedPart(run.report, checksFor(run.collected));
		if (report && !host.signal.aborted) {
			await host.showEarly?.({ ...run, report });
		}
	} catch (error) {
		if (!host.signal.aborted) {
			host.bug(error);
		}
	}
}

/** Facts that causes also use, unless only some checks were chosen. */
function factsOfCauses(asking: readonly Check[], probes: Partial<Probes>): FactName[] {
	const isWhole = checks.every(check => asking.includes(check));
	const names = allCauses.flatMap(({ needs, uses = [] }) => [...needs, ...uses]);
	return isWhole ? names.filter(name => probes[name]) : [];
}

/** Data is only hashed if the check `etcd/data-differs` is enabled. */
export function hashLimitOf(settings: CheckSettings): number | undefined {
	const check = checks.find(each => each.id === 'etcd/data-differs' && isEnabled(each, settings));
	return check && paramsOf(check, settings)['parallelBelowBytes'];
}
