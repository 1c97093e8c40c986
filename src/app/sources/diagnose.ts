import type { ComponentSpec } from '../../model/facts.ts';
import type { DiagnoseOptions, OwnFiles } from '../diagnosis.ts';
import { keepEarlyPromise } from '../early-report.ts';
import type { KubernetesHost, KubernetesRun } from '../kubernetes/diagnose.ts';
import { compareWithEarlier } from '../states/earlier-state.ts';
import { keepStateOf } from '../states/keep-state.ts';
import type { Baseline } from '../states/state-options.ts';
import type { DiagnosisSource } from './source.ts';

/** The configuration files that the user has, of any cluster. */
export interface UserFiles {
	readonly specs: readonly ComponentSpec[];
	readonly ownFiles: OwnFiles;
}

export interface SourceOptions extends Omit<DiagnoseOptions, 'ownFiles' | 'states'> {
	/** The earlier state to compare with. Default: the kept states of a live cluster. */
	readonly baseline?: Baseline | undefined;
	/** Not optional: without the files, an error in one of them is not found as the cause. */
	readonly files: UserFiles | undefined;
}

export type SourceRun = KubernetesRun;

/**
 * The diagnosis of the command line, the editor and assistants. Loads only the code for this kind of source. Throws
 * `ExpectedError` if it could not start.
 */
export async function diagnose(
	source: DiagnosisSource,
	{ baseline, ...options }: SourceOptions,
	host: KubernetesHost,
): Promise<SourceRun> {
	const isLive = liveKinds.includes(source.kind);
	// A run of some checks does not show what fails.
	const usesKept = isLive && options.keepRuns !== 0 && options.only.length === 0;
	const states = isLive && (usesKept || baseline) ? { baseline, usesKept } : undefined;
	const run = await keepEarlyPromise(host, own => diagnoseSource(source, { ...options, states }, own));
	if (!isLive && baseline) {
		const { leadSources } = await import('../leads/sources/index.ts');
		return compareWithEarlier(run, { baseline, usesKept }, leadSources, host.signal);
	}
	return usesKept && !host.signal.aborted ? keepStateOf(run, host.signal) : run;
}

const liveKinds: readonly DiagnosisSource['kind'][] = [
	'endpoints',
	'kubernetes',
	'openKubernetes',
	'nodes',
	'statefulSet',
	'openStatefulSet',
];

async function diagnoseSource(
	source: DiagnosisSource,
	{ files, ...common }: Omit<SourceOptions, 'baseline'> & Pick<DiagnoseOptions, 'states'>,
	host: KubernetesHost,
): Promise<SourceRun> {
	const specs = files?.specs ?? [];
	const options: DiagnoseOptions = { ...common, ownFiles: files?.ownFiles };
	switch (source.kind) {
		case 'endpoints': {
			const { diagnoseCluster } = await import('../diagnose.ts');
			const run = await diagnoseCluster(source.connection, source.secrets, specs, options, host);
			return { ...run, skipVerify: source.connection.skipVerify ?? false };
		}
		case 'kubernetes': {
			const { diagnoseKubernetes } = await import('../kubernetes/diagnose.ts');
			return diagnoseKubernetes(source.choice, specs, { ...options, ...source.reach }, host);
		}
		case 'openKubernetes':
			return source.cluster.diagnose(specs, { ...options, ...source.reach }, host);
		case 'nodes': {
			const { diagnoseNodes } = await import('../nodes/diagnose-nodes.ts');
			return diagnoseNodes(
				source.choice,
				{ ...options, manifests: specs, isWindowChosen: source.isWindowChosen },
				host,
			);
		}
		case 'statefulSet':
			return (await import('./stateful-set.ts')).diagnoseSelectedSet(source, options, host);
		case 'openStatefulSet': {
			const { diagnoseStatefulSet } = await import('../stateful-set/diagnose-stateful-set.ts');
			return diagnoseStatefulSet(source.cluster, source.set, { ...options, ...source.reach }, host);
		}
		case 'backup':
			return (await import('../kubernetes/diagnose-backup.ts')).diagnoseBackup(source.file, specs, options, host);
		case 'openBackup': {
			const { diagnoseMoment } = await import('../kubernetes/diagnose-backup.ts');
			return diagnoseMoment(source.backup, source.revision, specs, options, host);
		}
		case 'recording':
			return (await import('./recording.ts')).diagnoseRecording(source, specs, options);
		case 'import':
			return (await import('../saved/import-saved.ts')).importSaved(source.paths, specs, options, host);
		case 'saved':
			return (await import('../saved/import-saved.ts')).diagnoseSavedAt(source.paths, specs, options, host);
		case 'openSaved':
			return (await import('../saved/diagnose-saved.ts')).diagnoseSaved(source.open, specs, options, host);
	}
}
