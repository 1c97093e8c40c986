import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { diagnoseAndTell } from '../diagnosis/diagnose-etcd.ts';
import { runOnNodes } from '../nodes/run-on-nodes.ts';
import { showError } from '../ui/show-error.ts';

/** Shows the state after a change. It reads the hosts of the plan again, because no poll renews what is held of them. */
export function diagnoseChanged(app: App, { key, access }: Cluster, nodes: NodeChoice | undefined): Promise<unknown> {
	const diagnosing =
		nodes && access.kind === 'report' ? runOnNodes(app, nodes, undefined) : diagnoseAndTell(app, key, false, nodes);
	return diagnosing.catch((error: unknown) => showError(app, error, { command: 'quorum.diagnoseEtcd', args: [key] }));
}
