import { LiveCluster } from '../src/app/browse/live-cluster.ts';

/** Connects to the cluster of the kubeconfig given on the command line, like a VS Code window does. */
export async function connectedCluster(): Promise<LiveCluster> {
	const [file = ''] = process.argv.slice(2);
	const cluster = new LiveCluster(
		'bench',
		{ file, context: 'admin' },
		{
			env: {},
			timeoutMs: 30_000,
			keepsEvents: () => false,
			onMessage: () => undefined,
			onChange: () => undefined,
		},
	);
	const state = await cluster.connect();
	if (state.kind !== 'connected') throw new Error(JSON.stringify(state));
	return cluster;
}
