import { ProtocolError, ProtocolErrorCode, Server } from '@modelcontextprotocol/server';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { messageOf } from '../base/errors.ts';
import { inputSchemaOf, type Tool, type ToolHost } from './tool.ts';
import { withoutSecretsIn } from '../base/secrets.ts';

/** Provided by the command line. */
export interface ServerHost {
	readonly version: string;
	/** Options of one call. */
	hostOf(signal: AbortSignal, progress: (done: number, all: number, step: string) => void): ToolHost;
	/** Called for each error of a tool. The assistant gets its message. */
	onError(error: unknown): void;
}

const instructions =
	'Quorum finds out why an etcd cluster or a Kubernetes control plane does not work. All tools only read. ' +
	'Start with diagnose; if no member responds, use inspect_files on data directories and logs. ' +
	'If a cause is not proved, look further with read_logs, read_objects, read_events and read_timeline. ' +
	'Name the causes and their steps before anything else, in the given order and with their warnings. Show commands that change a cluster to the user instead of running them.';

/** Serves the tools over standard input and output until the client closes them. The SDK negotiates the protocol version. */
export async function serve(tools: readonly Tool[], host: ServerHost): Promise<void> {
	const ended = new Promise(resolve => process.stdin.once('end', resolve).once('close', resolve));
	const connection = serveStdio(() => serverOf(tools, host));
	await ended;
	await connection.close();
}

/** The tools have JSON Schemas and check their input themselves, so this uses the low-level server of the SDK. */
function serverOf(tools: readonly Tool[], { version, hostOf, onError }: ServerHost): Server {
	const server = new Server({ name: 'quorum', version }, { capabilities: { tools: {} }, instructions });
	server.setRequestHandler('tools/list', () => ({
		tools: tools.map(each => ({
			name: each.name,
			description: each.description,
			inputSchema: inputSchemaOf(each),
			annotations: { readOnlyHint: true, openWorldHint: each.connects },
		})),
	}));
	server.setRequestHandler('tools/call', async ({ params }, { mcpReq: { signal, _meta, notify } }) => {
		const found = tools.find(each => each.name === params.name);
		if (!found) {
			throw new ProtocolError(ProtocolErrorCode.InvalidParams, `Unknown tool "${params.name}".`);
		}
		const progressToken = _meta?.progressToken;
		let before = 0;
		const host = hostOf(signal, (progress, total, message) => {
			// The protocol requires that the progress increases with each notification.
			if (progressToken !== undefined && progress > before) {
				before = progress;
				const reported = { progressToken, progress, total, message };
				notify({ method: 'notifications/progress', params: reported }).catch(onError);
			}
		});
		try {
			const answer = await found.run(params.arguments ?? {}, host);
			return { content: [{ type: 'text', text: JSON.stringify(answer) }], structuredContent: answer };
		} catch (error) {
			onError(error);
			return { content: [{ type: 'text', text: withoutSecretsIn(messageOf(error)) }], isError: true };
		}
	});
	return server;
}
