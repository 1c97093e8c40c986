import type { PlanRunner } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { isProductionAmong } from './own-copy.ts';
import type { PlanTarget } from './plan-target.ts';
import { accessBy } from './run-plan.ts';
import type { Walk } from './walk-plan.ts';

/** Needs no API server, which the plan can be there to repair. */
export async function accessToHosts(
	app: App,
	{ saved, entry, name }: PlanTarget,
	hostSecrets: NonNullable<PlanRunner['hostSecrets']> = {},
): Promise<Omit<Walk, 'plan'>> {
	if (saved) {
		return accessBy(app, saved, await app.connections.secretsOf(saved), hostSecrets);
	}
	const endpoints = (entry && (await app.kubernetes.etcdOf(entry)).options().etcdUrls) ?? [];
	const others = (await app.connections.all()).map(({ connection }) => connection);
	const isProduction = isProductionAmong({ name, endpoints }, others);
	return { runner: { connection: { name, endpoints: [], isProduction }, secrets: {}, hostSecrets } };
}
