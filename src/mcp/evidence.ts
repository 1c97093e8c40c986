import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { withDeadline } from '../base/node/with-deadline.ts';
import { orAborted } from '../base/or-aborted.ts';
import type { Facts } from '../model/facts.ts';
import { kubernetesResources, type ResourceName } from '../model/kubernetes-resources.ts';
import type { Answer } from './bounded.ts';
import { dataNotice, type Evidence, type InputOf, type ToolHost } from './tool.ts';

export const sourceProperties = {
	context: { type: 'string', description: "Name of a context in the user's kubeconfig" },
	bundle: { type: 'string', description: 'Absolute path of a support bundle, or of saved output of kubectl' },
	recording: { type: 'string', description: 'Path of a file saved by `quorum diagnose --record`' },
} as const;

export const sourceWords =
	'Only reads. Set one of context, bundle and recording; in VS Code, set none for the cluster that is shown.';

/** It includes a sign-in, and a question to the user. */
const answerMs = 300_000;

/** Opens the cluster that the input names while `read` runs. */
export function answerFrom(
	source: InputOf<typeof sourceProperties>,
	host: ToolHost,
	read: (evidence: Evidence, signal: AbortSignal) => Promise<Answer>,
): Promise<Answer> {
	return withDeadline(answerMs, [host.signal], signal => {
		const answer = async (evidence: Evidence): Promise<Answer> => ({
			notice: dataNotice,
			cluster: evidence.name,
			...(await read(evidence, signal)),
		});
		return orAborted(
			open(source, { ...host, signal }, answer),
			signal,
			() => new ExpectedError(t('The request timed out.')),
		);
	});
}

async function open(
	{ context, bundle, recording }: InputOf<typeof sourceProperties>,
	host: ToolHost,
	answer: (evidence: Evidence) => Promise<Answer>,
): Promise<Answer> {
	const [name, ...others] = [context, bundle, recording].filter(each => each !== undefined);
	const shown = name === undefined ? host.findShown?.() : undefined;
	if (shown) {
		return answer(shown);
	}
	if (name === undefined || others.length > 0) {
		throw await askForTarget(t('Set exactly one of context, bundle and recording.'), host);
	}
	const about = { name, key: JSON.stringify({ context, bundle, recording }) };
	if (context !== undefined) {
		return host.withContext(context, live => answer({ ...about, facts: {}, live, objects: live }));
	}
	if (recording !== undefined) {
		const { replayFile } = await import('../app/runs/replay.ts');
		const { collected } = await replayFile(recording, { settings: host.settings, only: [] });
		return answer({ ...about, ...collected });
	}
	const [{ openSaved }, { findCollectionTime }, { BundleCluster }] = await Promise.all([
		import('../saved/node/open-saved.ts'),
		import('../app/saved/saved-time.ts'),
		import('../app/browse/bundle-cluster.ts'),
	]);
	using opened = await openSaved([name], { signal: host.signal, allKinds: true });
	const cluster = new BundleCluster(about.key, opened, await findCollectionTime(opened.saved, host.signal));
	return await answer({
		...about,
		facts: { now: cluster.now() },
		objects: cluster.opened(),
		savedLogs: opened.saved.logs,
	});
}

const maxTargets = 30;

export async function askForTarget(question: string, host: ToolHost): Promise<ExpectedError> {
	const { contexts, connections } = await host.listTargets();
	const list = (names: readonly string[]): string => names.slice(0, maxTargets).join(', ') || t('none');
	return new ExpectedError(t('{0} Contexts: {1}. Connections: {2}.', question, list(contexts), list(connections)));
}

/** Reads the lists that the facts lack, or have only in part. `missing` says why one is still not whole. */
export async function readLists(
	{ facts, gaps = {}, objects }: Evidence,
	names: readonly ResourceName[],
	signal: AbortSignal,
): Promise<{ readonly facts: Partial<Facts>; readonly missing: string[] }> {
	const missing: string[] = [];
	const all = { now: Date.now(), ...facts };
	for (const name of names.filter(each => !facts[each] || gaps[each] !== undefined)) {
		try {
			if (!objects) {
				throw new ExpectedError(gaps[name] ?? t('This data was not collected.'));
			}
			all[name] = await objects.lists.all(kubernetesResources[name], signal);
		} catch (error) {
			if (!(error instanceof ExpectedError)) {
				throw error;
			}
			missing.push(`${name}: ${error.message}`);
		}
	}
	return { facts: all, missing };
}

/** Where the control plane and its network run. Everything else counts as an application. */
export function isSystemNamespace(namespace = ''): boolean {
	return /^(?:kube-(?:system|public|flannel)|calico-system|openshift-(?:etcd|kube-(?:apiserver|scheduler|controller-manager))(?:-operator)?)$/.test(
		namespace,
	);
}

/** Undefined for a time that is not known. */
export function formatTime(ms: number | undefined): string | undefined {
	return (ms && new Date(ms).toJSON()) || undefined;
}

export function contains(text: string, part = ''): boolean {
	return text.toLowerCase().includes(part.toLowerCase());
}
