import { Command } from 'commander';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { defaultSettings } from '../engine/check.ts';
import { endpointProblem, socketOf } from '../etcd/connection/connection.ts';
import type { ServerHost } from '../mcp/server.ts';
import type { DiagnosisTarget, ToolHost } from '../mcp/tool.ts';
import { checkSource } from './choose-source.ts';
import { runOnce } from './diagnose-command.ts';
import type { Flags } from './flags.ts';
import { notifyOfBug } from './print.ts';
import { readChecks, version } from './product.ts';

export function mcpCommand(): Command {
	return new Command('mcp')
		.description(t('Serve read-only tools to AI assistants (Model Context Protocol, stdio)'))
		.option('--allow-application-logs', t('let assistants read the logs of applications, not only those of the system'))
		.action(async ({ allowApplicationLogs = false }: { readonly allowApplicationLogs?: boolean }) => {
			const [{ serve }, { tools }] = await Promise.all([import('../mcp/server.ts'), import('../mcp/tools/index.ts')]);
			await serve(Object.values(tools), createHost(allowApplicationLogs));
		});
}

const createHost = (allowsApplicationLogs: boolean): ServerHost => ({
	version,
	hostOf: (signal, progress) => ({
		version,
		signal,
		settings: defaultSettings,
		readChecks,
		listTargets,
		withContext: async (context, work) => {
			const { withCluster } = await import('../app/kubernetes/facts-of.ts');
			return withCluster({ context }, defaults.timeout, { signal, progress, bug: notifyOfBug, env: process.env }, work);
		},
		demandApplicationLogs: async () => {
			if (!allowsApplicationLogs) {
				throw new ExpectedError(
					t('This is not a log of the system. The user can allow it with `quorum mcp --allow-application-logs`.'),
				);
			}
		},
		diagnose: async target => {
			const typed = typedFlags(target);
			const flags = { ...defaults, ...typed };
			const source = checkSource(flags, option => Object.hasOwn(typed, option));
			return (await runOnce(source, { signal, progress, bug: notifyOfBug })).report;
		},
	}),
	onError: error => {
		if (!(error instanceof ExpectedError)) {
			notifyOfBug(error);
		}
	},
});

/** The defaults of `diagnose`, but without etcdctl's variables: an assistant could send their password to any endpoint. */
const defaults: Flags = {
	route: 'api',
	timeout: 5000,
	window: 10_000,
	import: [],
	manifests: [],
	check: [],
	format: 'json',
	failOn: 'never',
	...(process.env['QUORUM_KEEP_RUNS'] === '0' && { keepRuns: 0 }),
};

function typedFlags({ endpoints, recording, ...others }: DiagnosisTarget): Partial<Flags> {
	// Only the user can name a Unix socket: other programs trust whoever connects to theirs.
	const socket = endpoints?.flatMap(each => each.split(',')).find(socketOf);
	if (socket !== undefined) {
		throw new ExpectedError(endpointProblem(socket) ?? socket);
	}
	return {
		...others,
		...(endpoints && { endpoints: endpoints.join() }),
		...(recording !== undefined && { replay: recording }),
	};
}

async function listTargets(): ReturnType<ToolHost['listTargets']> {
	const { userConnections } = await import('../app/connections.ts');
	const { listContexts } = await import('../kubernetes/client/kubeconfig/contexts.ts');
	return {
		contexts: (await listContexts(process.env, [])).entries.map(({ context }) => context.name),
		connections: (await userConnections()).map(({ name }) => name),
	};
}
