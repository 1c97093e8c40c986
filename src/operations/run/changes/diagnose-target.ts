import type { Run } from '../../../app/diagnosis.ts';
import { judgeWithoutSecrets } from '../../../app/judge.ts';
import { diagnose } from '../../../app/sources/diagnose.ts';
import type { DiagnosisSource } from '../../../app/sources/source.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { logBug } from '../../../base/bugs.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { defaultSettings } from '../../../engine/check.ts';
import type { Reach } from '../../changes/route.ts';

const defaultTimeoutMs = 5000;
/** What works does not depend on rates, so a short window is enough. */
const windowMs = 1000;

/** One diagnosis of a cluster that is to be changed. Throws `ExpectedError` if it cannot start. */
export async function diagnoseTarget(target: Reach, signal: AbortSignal): Promise<Run> {
	const { nodes, through, timeoutMs = defaultTimeoutMs } = target;
	// A state in the middle of a trial is none to go back to.
	const options = { timeoutMs, windowMs, deep: false, settings: defaultSettings, only: [], keepRuns: 0 };
	const bug = (error: unknown): void => logBug(withoutSecretsIn(String(error instanceof Error ? error.stack : error)));
	const host = { signal, env: process.env, progress: () => undefined, bug };
	const read = (source: DiagnosisSource): Promise<Run> => diagnose(source, { ...options, files: undefined }, host);
	const ofNodes = nodes && (await read({ kind: 'nodes', choice: nodes }));
	if (ofNodes && (!through || ofNodes.collected.facts.apiServerHealth)) {
		return ofNodes;
	}
	if (!through) {
		throw new ExpectedError(t('A change needs SSH access to the hosts, or a kubeconfig context.'));
	}
	const reading = read({ kind: 'kubernetes', choice: through, reach: { route: 'api' } });
	if (!ofNodes) {
		return reading;
	}
	// Workers have no kubeconfig of an administrator. Without the context, the hosts still show their own state.
	const ofContext = await reading.catch((error: unknown) =>
		error instanceof ExpectedError ? undefined : Promise.reject(error),
	);
	if (!ofContext) {
		return ofNodes;
	}
	const { collected, report } = ofContext;
	const facts = { ...collected.facts, hosts: ofNodes.collected.facts.hosts ?? [] };
	return judgeWithoutSecrets({ ...collected, facts }, { name: report.cluster.name }, options, report.takenAt, signal);
}
