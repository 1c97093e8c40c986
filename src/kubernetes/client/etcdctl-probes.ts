import type { EtcdPod } from '../analysis/etcd/etcd-pods.ts';
import type { Facts, LiveProbes, Reply } from '../../model/facts.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import { ExpectedError } from '../../base/errors.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { once } from '../../base/memoize.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { readEtcdctl } from '../../etcd/import/etcdctl.ts';
import type { Found } from '../../etcd/import/found.ts';
import { Json } from '../../etcd/import/json.ts';
import type { ApiClient } from './api-client.ts';
import { apiCalls, type EtcdctlCommand, type EtcdctlFlags } from './calls.ts';
import { runInPod, type CommandOutput } from './exec.ts';

export interface InPods {
	readonly client: ApiClient;
	readonly pods: readonly EtcdPod[];
	/** Time limit of each command. */
	readonly timeoutMs: number;
	readonly signal: AbortSignal;
	/** For a command that reads the data at one revision. */
	readonly revision?: number;
}

/** Time for etcdctl to start and to report its own timeout, which is the only sign of a member that is down. */
export const etcdctlSlackMs = 4000;

type FromEtcdctl = 'statuses' | 'statusesLater' | 'memberLists' | 'alarms' | 'hashes' | 'linearizableReads';

/** Runs etcdctl in each pod for its own member. If it cannot run, nothing is known of the member. */
export function etcdctlProbes(where: InPods): Pick<LiveProbes, FromEtcdctl> {
	const statuses = once(() => ask(where, 'status', 'statuses'));
	return {
		statuses,
		statusesLater: async () => [],
		memberLists: () => ask(where, 'members', 'memberLists'),
		alarms: () => ask(where, 'alarms', 'alarms'),
		hashes: async () => hashAtOneRevision(where, await statuses()),
		linearizableReads: () => ask(where, 'health', 'linearizableReads'),
	};
}

/** Without a revision, each member would hash up to its latest write, and the hashes of a cluster in use could not be compared. */
async function hashAtOneRevision(where: InPods, statuses: Facts['statuses']): Promise<Facts['hashes']> {
	const revisions = answersOf(statuses).flatMap(({ answer }) => (answer.isLearner ? [] : [answer.revision]));
	const silent = statuses.flatMap(reply => (isAnswered(reply) ? [] : [reply]));
	if (revisions.length === 0) {
		return silent;
	}
	const revision = Math.min(...revisions);
	// A member without a status would use the whole time limit again.
	const pods = where.pods.filter(({ memberName }) => !silent.some(reply => reply.memberName === memberName));
	const replies = [...(await ask({ ...where, pods, revision }, 'hash', 'hashes')), ...silent];
	// Older versions of etcd do not repeat the revision in their response.
	return replies.map(reply =>
		isAnswered(reply) ? { ...reply, answer: { ...reply.answer, hashRevision: revision } } : reply,
	);
}

/** A fact with one reply per member. */
type Replies<K extends FromEtcdctl> = Facts[K];

async function ask<K extends FromEtcdctl>(where: InPods, command: EtcdctlCommand, fact: K): Promise<Replies<K>> {
	const replies = await Promise.all(where.pods.map(pod => askPod(where, pod, command, fact)));
	// `firstReply` selects replies of the type that `fact` has.
	return replies as unknown as Replies<K>;
}

async function askPod(
	where: InPods,
	pod: EtcdPod,
	command: EtcdctlCommand,
	fact: FromEtcdctl,
): Promise<Reply<unknown>> {
	const from = { endpoint: pod.clientUrl, memberName: pod.memberName };
	try {
		const found = await runEtcdctl(where, pod, command);
		return { ...firstReply(found, fact), ...from };
	} catch (error) {
		if (error instanceof ProbeError && error.silence.stage !== 'protocol') {
			return { ...from, silence: error.silence };
		}
		if (error instanceof ProbeError || error instanceof ExpectedError) {
			return { ...from, silence: toolFailure(error.message).silence };
		}
		throw error;
	}
}

function firstReply(found: Found, fact: FromEtcdctl): Reply<unknown> {
	const [reply] = found.facts[fact] ?? [];
	if (reply === undefined) {
		throw new ProbeError('protocol', t('etcdctl returned no data.'));
	}
	return reply;
}

/** etcdctl fails for an unhealthy member, but its output still contains the status. */
async function runEtcdctl(where: InPods, pod: EtcdPod, command: EtcdctlCommand): Promise<Found> {
	const { client, timeoutMs, signal, revision } = where;
	const timeoutSeconds = Math.max(1, Math.ceil(timeoutMs / 1000) - 1);
	const call = apiCalls.etcdctl(
		{ namespace: pod.namespace, pod: pod.name, container: pod.container },
		{ ...etcdctlFlagsOf(pod), timeoutSeconds },
		command,
		revision,
	);
	const limits = { openMs: timeoutMs, runMs: timeoutSeconds * 1000 + etcdctlSlackMs, signal };
	const output = await runInPod(client, call, `${pod.namespace}/${pod.name}`, limits);
	const found = output.stdout.trim() === '' ? undefined : readEtcdctl(Json.parse(output.stdout), pod.clientUrl);
	if (found === undefined) {
		throw etcdctlError(output, command === 'status');
	}
	return found;
}

/** Only an error of the member or the lack of a response says something about the member. */
export function etcdctlError({ stderr, exitCode }: CommandOutput, isStatus = false): ProbeError {
	const message = wholeMessage(lastLine(stderr) || t('etcdctl exited with code {0}.', exitCode));
	const denial = /user name is empty|invalid auth token|permission denied/.exec(stderr)?.[0];
	if (denial !== undefined && stderr.includes('etcdserver: ')) {
		return new ProbeError(denial === 'permission denied' ? 'permission' : 'authentication', `etcdserver: ${denial}`);
	}
	// Quorum has chosen the certificates, and may have chosen wrongly.
	const tls = /(?:x509|tls): [^"\\]{1,300}/.exec(stderr)?.[0];
	if (tls !== undefined && !tls.includes('expired')) {
		return toolFailure(tls);
	}
	if (stderr.includes('context deadline exceeded')) {
		// A member that runs returns its status even without quorum.
		return new ProbeError(isStatus ? 'deadline' : 'etcd', message);
	}
	return /etcdserver: |rpc error: /.test(stderr) ? new ProbeError('etcd', message) : toolFailure(message);
}

function toolFailure(message: string): ProbeError {
	return new ProbeError('etcd', t('etcdctl failed in the pod: {0}', message), 'omitted');
}

/** How etcdctl in a pod connects to its own member. */
export function etcdctlFlagsOf(pod: EtcdPod): Omit<EtcdctlFlags, 'timeoutSeconds'> {
	const { ca: caFile, cert: certFile, key: keyFile } = pod.certificates ?? {};
	const endpoint = endpointInside(pod);
	// The certificate of an application is often not valid for the loopback address, which only its own pod can use.
	const skipVerify = pod.clientPort !== undefined && endpoint.startsWith('https:') && isLoopback(endpoint);
	return { endpoint, caFile, certFile, keyFile, skipVerify, variables: pod.variables };
}

/** The loopback address if etcd listens there, as with kubeadm; otherwise the client URL. */
function endpointInside({ flags, clientUrl, clientPort }: EtcdPod): string {
	const listens = flags['listen-client-urls']?.split(',').map(url => url.trim()) ?? [];
	const { protocol, port } = new URL(clientUrl);
	if (clientPort !== undefined) {
		const isOnLoopback =
			listens.length === 0 || listens.some(url => /\/\/(?:0\.0\.0\.0|127\.|localhost|\[::\])/.test(url));
		return isOnLoopback ? `${protocol}//127.0.0.1:${clientPort}` : clientUrl;
	}
	const loopback = listens.find(url => /\/\/127\.0\.0\.1:/.test(url));
	return loopback ?? (listens.length === 0 ? `https://127.0.0.1:${port || 2379}` : clientUrl);
}

/** etcdctl prints the error after JSON log lines. */
function lastLine(text: string): string {
	return text.trim().split('\n').at(-1) ?? '';
}
