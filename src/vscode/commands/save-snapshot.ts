import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { perform } from '../operations/operate-cluster.ts';

export default function saveSnapshot(app: App, cluster?: unknown): Promise<PlanEnd | undefined> {
	return perform(app, cluster, {
		plan: async state => (await import('../operations/cluster-operations.ts')).planSnapshot(state),
	});
}
