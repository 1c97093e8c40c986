import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readDocument } from '../../base/node/read-file.ts';
import { finish } from '../../base/node/yielding.ts';
import { defaultSettings } from '../../engine/check.ts';
import { explain } from '../../engine/explain.ts';
import { listFailures } from '../../engine/failures.ts';
import { openSaved } from '../../saved/node/open-saved.ts';
import type { DiagnoseOptions, Host, Run } from '../diagnosis.ts';
import { diagnoseBackup } from '../kubernetes/diagnose-backup.ts';
import { leadSources } from '../leads/sources/index.ts';
import { replayFile } from '../runs/replay.ts';
import { diagnoseSaved } from '../saved/diagnose-saved.ts';
import type { Baseline } from './state-options.ts';
import { takingState } from './take-state.ts';

const options: DiagnoseOptions = { timeoutMs: 60_000, windowMs: 0, deep: false, settings: defaultSettings, only: [] };

/** The state in a recording, a support bundle, saved output of kubectl or a snapshot of etcd. Throws `ExpectedError`. */
export async function readBaseline(
	path: string,
	host: Pick<Host, 'signal' | 'bug'>,
	encryptionProviderConfig?: string,
): Promise<Baseline> {
	const run = await judgeFile(path, { ...host, progress: () => undefined }, encryptionProviderConfig);
	const state = await finish(takingState(run, listFailures(explain(run.report)), leadSources), host.signal, 1);
	if (state.groups.every(({ items }) => items.length === 0)) {
		throw new ExpectedError(t('{0} has no objects, hosts or members to compare with.', path));
	}
	return { ...state, path };
}

async function judgeFile(path: string, host: Host, encryptionProviderConfig: string | undefined): Promise<Run> {
	using open = await openSaved([path], host);
	if (open.showsCluster) {
		return await diagnoseSaved(open, [], options, host);
	}
	// The readers of files and of recordings say what is damaged.
	if (open.listed.every(({ form }) => form === 'text') && /^\s*\{/.test(await readDocument(path))) {
		return await replayFile(path, options);
	}
	if (open.listed.every(({ form, etcdFiles }) => form !== 'other' && etcdFiles.length === 0)) {
		throw new ExpectedError(t('{0} is not a recording, a support bundle or a snapshot of etcd.', path));
	}
	const file = { path, at: undefined, ...(encryptionProviderConfig !== undefined && { encryptionProviderConfig }) };
	return await diagnoseBackup(file, [], options, host);
}
