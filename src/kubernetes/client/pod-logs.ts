import { ExpectedError } from '../../base/errors.ts';
import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { isErrorText, parseLogLine } from '../../logs/log-line.ts';
import type { Listing, PodLog } from '../../model/kubernetes.ts';
import { PermissionError, type Permission } from '../../model/permission.ts';
import { chooseSystemLogs } from '../analysis/components/system-pods.ts';
import { keepLog, wantedLogs, type LogClues, type Wanted } from '../analysis/wanted-logs.ts';
import { isAuthorizationError } from '../causes/control-plane-down.ts';
import { ApiError, type ApiClient } from './api-client.ts';
import { apiCalls } from './calls.ts';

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
		if (error instanceof ApiError && error.status === 403) {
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

/** Keeps only errors and warnings: other lines can have the queries and addresses of users. Throws if no log could be read. */
export async function readSystemLogs(client: ApiClient, pods: Listing, runSignal: AbortSignal): Promise<PodLog[]> {
	const signal = AbortSignal.any([runSignal, patientTimeout(systemLogsMs)]);
	const reads = chooseSystemLogs(pods).map(async ({ pod: { metadata }, container }) => {
		const { namespace = '', name: pod } = metadata;
		const { text } = await client
			.text(apiCalls.recentLog(namespace, pod, container), signal)
			.catch((error: unknown) => {
				throw error instanceof ApiError && error.status === 403 ? new PermissionError(systemLogsPermission) : error;
			});
		const lines = text.split('\n').filter(isComplaint);
		return keepLog({ namespace, pod, container, previous: false, tailLines: lines.length }, lines);
	});
	return keepRead(await Promise.allSettled(reads));
}

function isComplaint(line: string): boolean {
	const level = parseLogLine(line)?.level;
	return level === undefined ? isErrorText(line) : level !== 'info' && level !== 'debug';
}
