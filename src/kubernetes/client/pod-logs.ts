import { ExpectedError } from '../../base/errors.ts';
import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Listing, PodLog } from '../../model/kubernetes.ts';
import { PermissionError, type Permission } from '../../model/permission.ts';
import { isAuthorizationError } from '../analysis/components/kubelet-errors.ts';
import { chooseSystemLogs } from '../analysis/components/system-pods.ts';
import { keepLog, wantedLogs, type LogClues, type Wanted } from '../analysis/wanted-logs.ts';
import { ApiError, type ApiClient } from './api-client.ts';
import { apiCalls } from './calls.ts';
import { findKubeletFailure, isUserDenied } from './kubelet-failure.ts';

export async function readPodLogs(client: ApiClient, clues: LogClues, signal: AbortSignal): Promise<PodLog[]> {
	return readLogs(client, wantedLogs(clues, Date.now()), signal);
}

/** Throws only if no log could be read. */
export async function readLogs(client: ApiClient, all: readonly Wanted[], signal: AbortSignal): Promise<PodLog[]> {
	return keepRead(await Promise.allSettled(all.map(wanted => readLog(client, wanted, signal))));
}

function keepRead(settled: readonly PromiseSettledResult<PodLog>[]): PodLog[] {
	const logs = settled.flatMap(each => (each.status === 'fulfilled' ? [each.value] : []));
	const errors = settled.flatMap((each): unknown[] => (each.status === 'rejected' ? [each.reason] : []));
	// A kubelet that does not respond must not hide the logs of the others.
	const fatal = errors.find(error => logs.length === 0 || !(error instanceof ExpectedError));
	if (fatal !== undefined) {
		throw fatal;
	}
	return logs;
}

/** The end of a log; empty if the pod has none yet. */
async function readLog(client: ApiClient, wanted: Wanted, signal: AbortSignal): Promise<PodLog> {
	const { namespace, pod, container, previous, tailLines } = wanted;
	try {
		const { text } = await client.text(apiCalls.log(namespace, pod, container, tailLines, previous), signal);
		return keepLog(wanted, text.split('\n'));
	} catch (error) {
		if (isUserDenied(error)) {
			// The pods of an application get new names with each rollout.
			const names = wanted.isForeign ? {} : { names: [pod] };
			throw new PermissionError({ verbs: ['get'], group: '', resource: 'pods/log', namespace, ...names });
		}
		if (!wanted.isForeign && error instanceof ApiError && isAuthorizationError(error.message)) {
			// The kubelet runs, which its log cannot show.
			return { namespace, pod, container, previous, lines: [wholeMessage(error.message)] };
		}
		throw error;
	}
}

export const systemLogsPermission: Permission = {
	verbs: ['get'],
	group: '',
	resource: 'pods/log',
	namespace: 'kube-system',
};

/** A kubelet that does not respond must not delay the diagnosis. Quorum default. */
const systemLogsMs = 4000;

/** A log that its kubelet does not serve has a `failure`. Throws if all fail for another reason. */
export async function readSystemLogs(client: ApiClient, pods: Listing, runSignal: AbortSignal): Promise<PodLog[]> {
	const signal = AbortSignal.any([runSignal, patientTimeout(systemLogsMs)]);
	const reads = chooseSystemLogs(pods).map(async ({ pod: { metadata }, container }): Promise<PodLog> => {
		const { namespace = '', name: pod } = metadata;
		const log = { namespace, pod, container, previous: false };
		try {
			const { text } = await client.text(apiCalls.recentLog(namespace, pod, container), signal);
			const lines = text.split('\n');
			return keepLog({ ...log, tailLines: lines.length, onlyComplaints: true }, lines);
		} catch (error) {
			const failure = runSignal.aborted ? undefined : findKubeletFailure(error);
			if (failure) {
				return { ...log, lines: [], failure };
			}
			throw isUserDenied(error) ? new PermissionError(systemLogsPermission) : error;
		}
	});
	return keepRead(await Promise.allSettled(reads));
}
