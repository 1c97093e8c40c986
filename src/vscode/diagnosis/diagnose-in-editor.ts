import { listLogins } from '../../app/nodes/node-choice.ts';
import type { Host } from '../../app/diagnosis.ts';
import { diagnose, type SourceRun } from '../../app/sources/diagnose.ts';
import type { DiagnosisSource } from '../../app/sources/source.ts';
import type { Baseline } from '../../app/states/state-options.ts';
import type { App } from '../app.ts';
import type { Manifests } from '../files/manifests.ts';
import { readRunSettings } from '../settings.ts';

interface Extras extends Partial<Pick<Host, 'signal' | 'progress' | 'showEarly'>> {
	readonly deep?: boolean | undefined;
	readonly baseline?: Baseline | undefined;
}

/** `diagnose` with the settings, the files and the log of this window. */
export async function diagnoseInEditor(
	{ log }: Pick<App, 'log'>,
	source: DiagnosisSource,
	manifests: Manifests,
	{ deep = false, baseline, signal = new AbortController().signal, progress = () => undefined, showEarly }: Extras = {},
): Promise<SourceRun> {
	const { checks: settings, ...limits } = readRunSettings();
	const logins = source.kind === 'nodes' ? listLogins(source.choice) : [];
	logins.flatMap(({ secrets }) => [secrets?.password, secrets?.passphrase]).forEach(secret => log.hide(secret));
	manifests.problems.forEach(problem => log.warn(problem));
	const files = await manifests.readForDiagnosis(signal);
	return diagnose(
		source,
		{ ...limits, settings, deep, only: [], files, baseline },
		{ signal, progress, showEarly, env: process.env, onMessage: text => log.info(text), bug: error => log.bug(error) },
	);
}
