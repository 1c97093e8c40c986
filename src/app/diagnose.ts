import { patientTimeout } from '../base/node/patient-timeout.ts';
import { isEnabled, paramsOf, type Check, type CheckSettings } from '../engine/check.ts';
import { collect, type Collected } from '../engine/collect.ts';
import { factsNeeded } from '../engine/diagnose.ts';
import { preliminaryReport, provedPart } from '../engine/proved-part.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { causes } from '../causes/etcd/index.ts';
import { checks } from '../etcd/checks/index.ts';
import { type Secrets, accessOf, clientsOf, endpointsOf, givenMetricsUrls, metricsUrls } from '../connect/connect.ts';
import { etcdProbes } from '../etcd/client/probes.ts';
import type { ComponentSpec, FactName, LiveProbes, Probes } from '../model/facts.ts';
import { snapshotsKnownHere } from '../storage/inspect/snapshots/known-here.ts';
import type { DiagnoseOptions, Host, Run } from './diagnosis.ts';
import { judgeAsked, judgeLive } from './judge.ts';
import { followUp } from './nodes/follow-up.ts';
import { factsOfChanges } from './states/state-source.ts';
import { trackProgress } from './track-progress.ts';

/** Queries a cluster and judges the answers. Throws `ExpectedError` if it could not start. */
export async function diagnoseCluster(
	connection: Connection,
	secrets: Secrets,
	manifests: readonly ComponentSpec[],
	options: DiagnoseOptions,
	host: Host,
): Promise<Run> {
	const chosen = options.only.length === 0 ? checks : (await import('./checks-for.ts')).chooseChecks(options.only);
	const access = await accessOf(connection, secrets);
	const startedAt = Date.now();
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
				startedAt,
				deep: options.deep,
				hashLimitBytes: hashLimitOf(options.settings),
				metricsClients,
				metricsUrlsOf: endpoint => metricsUrls(endpoint, known),
			}),
		};
		const judging = { ...options, access: { ...options.access, etcd: connection } };
		const here = followUp(endpoints, options, host.signal);
		const asked = await askFor(here.watch(probes), chosen, options, host, {
			judgeEarly: async soFar =>
				judgeAsked(await here.add(soFar), Object.values(secrets), connection, judging, takenAt, host.signal),
		});
		return await judgeLive(await here.add(asked), Object.values(secrets), connection, judging, takenAt, host.signal);
	} finally {
		open.close();
	}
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
	const names = [...factsNeeded(asking, settings), ...besides, ...(await factsOfCauses(asking, probes))];
	const enabled = asking.filter(check => isEnabled(check, settings));
	const progress = trackProgress(enabled, probes.metrics ? windowMs : 0, (...now) => host.progress(...now));
	const windowEnd = Date.now() + windowMs;
	let showing: Promise<void> | undefined;
	const onInterim = (soFar: Collected): void => {
		if (judgeEarly && host.showEarly && windowEnd - Date.now() >= minGainMs) {
			showing = showEarlyReport(judgeEarly(soFar), host);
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
async function showEarlyReport(judged: Promise<Run>, host: Host): Promise<void> {
	try {
		const run = await judged;
		const { checks: ran = [] } = run;
		const report = provedPart(run.report, ran, causes) ?? preliminaryReport(run.report, ran);
		if (report && !host.signal.aborted) {
			await host.showEarly?.({ ...run, report });
		}
	} catch (error) {
		if (!host.signal.aborted) {
			host.bug(error);
		}
	}
}

/** Facts that causes and the search for changes also use, or, if only some checks were chosen, those that show the installation for the steps. */
async function factsOfCauses(asking: readonly Check[], probes: Partial<Probes>): Promise<FactName[]> {
	const isWhole = checks.every(check => asking.includes(check));
	const all = probes.pods ? (await import('./checks-for.ts')).allCauses : causes;
	const names = all.flatMap(({ needs, uses = [] }) => [...needs, ...uses]);
	const ofInstallation: FactName[] = probes.pods ? [] : ['certificates', 'ownCertificates'];
	return (isWhole ? [...names, ...factsOfChanges] : ofInstallation).filter(name => probes[name]);
}

/** Data is only hashed if the check `etcd/data-differs` is enabled. */
export function hashLimitOf(settings: CheckSettings): number | undefined {
	const check = checks.find(each => each.id === 'etcd/data-differs' && isEnabled(each, settings));
	return check && paramsOf(check, settings)['parallelBelowBytes'];
}
