import { ExpectedError } from '../../../../base/errors.ts';
import { t } from '../../../../base/localize.ts';
import { sleep } from '../../../../base/node/wait.ts';
import { componentIn } from '../../../../host/analysis/machine.ts';
import { readHostState } from '../../../../host/node/read-state.ts';
import { lookMs, type HostShell } from '../../../../host/node/shell.ts';
import { outputOf } from '../../../../net/route/command.ts';
import type { NodeAction, NodeWork, GuardCondition } from '../../../changes/hosts/node-action.ts';
import type { Executor, StepRun } from '../../../executor.ts';
import { sh } from '../../../recovery/host-script.ts';

/** Quorum defaults. An API server that has just started may need a moment to find the pod of a token. */
const maxTokens = 10;
const patienceMs = 20_000;
const pauseMs = 2000;
const questionMs = 3000;

/** Prints the tokens of the pods on the node. `$1` is the folder of the kubelet. */
const readScript = `for file in "$1"/pods/*/volumes/kubernetes.io~projected/kube-api-access-*/token; do
	[ -s "$file" ] && cat "$file" && echo
done | head -n ${maxTokens}`;

/** Prints the status of the API server at `$2` for each token on standard input. No token becomes an argument of a process. */
const tryScript = `address=$2
set -- "$1"/pods/*/volumes/kubernetes.io~projected/kube-api-access-*/ca.crt
while read -r token; do
	printf 'header = "Authorization: Bearer %s"\\n' "$token" | curl -q --config - --silent --max-time 2 --noproxy '*' \\
		--cacert "$1" --connect-to "::$address" --output /dev/null --write-out '%{http_code}\\n' https://kubernetes.default.svc/api
done; :`;

type Answer = 'accepted' | 'rejected' | 'unknown';

/**
 * After a restart of an API server, tries the tokens that the pods of its node had before, and fails the step if none is accepted
 * any more. Clients notice that only when they reconnect, which can be after the diagnosis. The tokens stay in memory.
 */
export function withTokenTrial(
	inner: Executor<NodeAction, GuardCondition>,
	open: (host: string, signal: AbortSignal) => HostShell,
	waitMs = patienceMs,
): Executor<NodeAction, GuardCondition> {
	const held = new Map<string, readonly string[]>();
	const act = async (action: NodeAction, run: StepRun): Promise<string | undefined> => {
		const { operation, host, work } = action;
		if (!restartsApiServer(work) || (operation !== 'change' && operation !== 'await')) {
			return inner.act(action, run);
		}
		const shell = open(host, run.deadline);
		const key = `${work.planId} ${host}`;
		if (operation === 'change') {
			held.set(key, await readWorkingTokens(shell));
			return inner.act(action, run);
		}
		const failure = await inner.act(action, run);
		return failure ?? tryAgain(shell, held.get(key) ?? [], work, { signal: run.cancelled, waitMs });
	};
	return { ...inner, act };
}

function restartsApiServer({ services, etcdOfApiServer }: NodeWork): boolean {
	return services.some(
		({ component, action, worked }) =>
			worked && action === 'restart' && (/^(?:kube-apiserver|k3s|rke2)$/.test(component) || etcdOfApiServer),
	);
}

interface Server {
	readonly kubeletFolder: string;
	/** `HOST:PORT`, as the node reaches it. */
	readonly address: string;
}

/** Undefined on a node without an API server. */
async function findServer(shell: HostShell): Promise<Server | undefined> {
	const state = await readHostState(shell, { timeoutMs: questionMs, unit: undefined });
	const supervisor = state.rancher?.role === 'server' ? componentIn(state, 'k3s') : undefined;
	const server = componentIn(state, 'kube-apiserver') ?? supervisor;
	if (!server) {
		return undefined;
	}
	const { flags } = server.process ?? server;
	const bound = flags['bind-address'] ?? '';
	const host = ['', '0.0.0.0', '::'].includes(bound) ? '127.0.0.1' : bound;
	const port = flags['secure-port'] ?? flags['https-listen-port'] ?? '6443';
	return {
		kubeletFolder: componentIn(state, 'kubelet')?.flags['root-dir'] ?? '/var/lib/kubelet',
		address: host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
	};
}

/** Also those that are rejected now, because the change can be their cure. Empty if none is accepted. */
async function readWorkingTokens(shell: HostShell): Promise<string[]> {
	const server = await findServer(shell);
	if (!server) {
		return [];
	}
	// An error of this script is not shown, because its output has tokens.
	const { stdout } = await shell.run(sh(readScript, server.kubeletFolder).argv, { timeoutMs: lookMs });
	const tokens = stdout.split('\n').filter(line => /^[\w.-]+$/.test(line));
	return tokens.length > 0 && (await ask(shell, server, tokens)) === 'accepted' ? tokens : [];
}

async function tryAgain(
	shell: HostShell,
	tokens: readonly string[],
	{ name }: NodeWork,
	{ signal, waitMs }: { readonly signal: AbortSignal; readonly waitMs: number },
): Promise<string> {
	const server = tokens.length > 0 ? await findServer(shell) : undefined;
	const end = Date.now() + waitMs;
	let answer: Answer = server ? await ask(shell, server, tokens) : 'unknown';
	while (server && answer !== 'accepted' && Date.now() < end && !signal.aborted) {
		await sleep(pauseMs, signal);
		answer = await ask(shell, server, tokens);
	}
	if (answer === 'rejected') {
		throw new ExpectedError(
			t('The API server on {0} rejects the service account tokens from before the change.', name),
		);
	}
	return answer === 'accepted'
		? t('A service account token from before the change is accepted.')
		: t('No service account token from before the change could be tried.');
}

async function ask(shell: HostShell, { kubeletFolder, address }: Server, tokens: readonly string[]): Promise<Answer> {
	const stdin = tokens.map(token => `${token}\n`).join('');
	const ran = await shell.run(sh(tryScript, kubeletFolder, address).argv, { stdin, timeoutMs: lookMs });
	const statuses = outputOf(shell.name, ran).split('\n');
	// 403 follows a successful authentication.
	if (statuses.includes('200') || statuses.includes('403')) {
		return 'accepted';
	}
	return statuses.includes('401') ? 'rejected' : 'unknown';
}
