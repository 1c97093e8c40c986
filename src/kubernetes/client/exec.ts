import { isObject } from '../../base/shapes.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { t } from '../../base/localize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { ApiClient, StreamCall } from './api-client.ts';
import { forwardSilence } from './stream-refusal.ts';
import { WebSocketClient } from './websocket.ts';

/** Channels of a remote command; `error` receives the exit status. */
const channels = { stdout: 1, stderr: 2, error: 3 } as const;
const largestOutput = 16 * 1024 * 1024;

export interface CommandOutput {
	readonly stdout: string;
	readonly stderr: string;
	readonly exitCode: number;
}

export interface CommandLimits {
	/** For the way through the API server and the kubelet. */
	readonly openMs: number;
	/** Starts when the stream is open, so that a slow way to the pod does not cut off the answer. */
	readonly runMs: number;
	readonly signal: AbortSignal;
}

/** Load balancers close a stream that is idle, often after 20 s. kubectl has the same interval. */
const pingMs = 5000;

/** Runs a command in a pod without a shell and returns its output. Throws `ProbeError` if it did not complete. */
export async function runInPod(
	client: ApiClient,
	call: StreamCall,
	pod: string,
	{ openMs, runMs, signal }: CommandLimits,
): Promise<CommandOutput> {
	const late = new AbortController();
	let limit = setTimeout(() => late.abort(), openMs);
	let pings: NodeJS.Timeout | undefined;
	const onOpen = (socket: WebSocketClient) => {
		if (!late.signal.aborted) {
			clearTimeout(limit);
			limit = setTimeout(() => late.abort(), runMs);
			pings = setInterval(() => socket.ping(), pingMs);
		}
	};
	try {
		return await readOutput(client, call, pod, AbortSignal.any([signal, late.signal]), onOpen);
	} finally {
		clearTimeout(limit);
		clearInterval(pings);
		late.abort();
	}
}

function readOutput(
	client: ApiClient,
	call: StreamCall,
	pod: string,
	signal: AbortSignal,
	onOpen: (socket: WebSocketClient) => void,
): Promise<CommandOutput> {
	const texts: Record<number, string> = {};
	let length = 0;
	return new Promise((resolve, reject) => {
		const fail = (error: unknown) => reject(forwardSilence(error, pod, 'exec'));
		const message = (bytes: Buffer) => {
			const channel = bytes[0] ?? -1;
			texts[channel] = (texts[channel] ?? '') + bytes.toString('utf8', 1);
			length += bytes.length;
			if (length > largestOutput) {
				fail(new ProbeError('protocol', t('The output of the command in pod {0} is too large.', pod)));
			}
		};
		const end = (problem?: string) => {
			const status = texts[channels.error];
			if (status === undefined) {
				fail(
					new ProbeError(
						'protocol',
						t('The command in pod {0} was interrupted: {1}', pod, problem ?? t('no exit status received')),
					),
				);
				return;
			}
			const exitCode = exitCodeOf(status);
			if (typeof exitCode === 'string') {
				fail(new ProbeError('protocol', t('Cannot run the command in pod {0}: {1}', pod, wholeMessage(exitCode))));
				return;
			}
			resolve({ stdout: texts[channels.stdout] ?? '', stderr: texts[channels.stderr] ?? '', exitCode });
		};
		signal.addEventListener('abort', () => fail(new ProbeError('deadline', t('The request timed out.'))), {
			once: true,
		});
		WebSocketClient.open(client, call, { message, end }, signal).then(onOpen, fail);
	});
}

/** The exit code from a `Status`, or the reason why the command did not run. */
function exitCodeOf(text: string): number | string {
	try {
		const status: unknown = JSON.parse(text);
		if (!isObject(status) || status['status'] === 'Success') {
			return 0;
		}
		const details = isObject(status['details']) ? status['details'] : {};
		const causes = Array.isArray(details['causes']) ? details['causes'].filter(isObject) : [];
		const code = Number(causes.find(cause => cause['reason'] === 'ExitCode')?.['message']);
		return Number.isInteger(code) ? code : String(status['message'] ?? text);
	} catch {
		// Older kubelets send plain text.
		return text;
	}
}
