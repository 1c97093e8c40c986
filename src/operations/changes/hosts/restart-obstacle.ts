import { t } from '../../../base/localize.ts';
import { certificateAt } from '../../../host/analysis/certificates.ts';
import { problemOf } from '../../../host/analysis/file-problems.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import { workOf } from '../../../host/changes/machine-work.ts';
import type { NodeSetup } from '../../../host/state/node.ts';
import type { HostState, NamedPath } from '../../../model/host.ts';
import { findComponent } from '../edited-host.ts';
import type { NodeService } from './node-action.ts';
import type { HostChanges } from './services.ts';

/**
 * A process can run on with a file that it has read at its start. If that file is broken now, neither the new nor the old state
 * would start. `edited` is the setup after the edits of the plan, if it has any.
 */
export function findRestartObstacle(
	{ machine: { name, state }, others }: HostChanges,
	services: readonly NodeService[],
	edited: NodeSetup = state,
): string | undefined {
	const repaired = others.flatMap(change => workOf(change).files);
	for (const { component } of services.filter(({ action }) => action === 'restart')) {
		const one = componentIn(state, component);
		const stillNamed = findComponent(edited, component)?.paths.map(({ path }) => path) ?? [];
		const kept = one?.paths.filter(({ path = '' }) => stillNamed.includes(path) && !repaired.includes(path)) ?? [];
		const broken = one?.process && kept.find(named => problemOf(one, named) ?? lacksItsKey(named, state));
		if (broken) {
			return t(
				'{0} on {1} would not start again, because {2} is missing, damaged or does not match its key. Repair that first.',
				component,
				name,
				broken.path ?? '',
			);
		}
	}
	return undefined;
}

/** Most users of a CA do not need its key. */
function lacksItsKey({ path }: NamedPath, state: HostState): boolean {
	const held = certificateAt(state, path);
	return held?.pair === 'differs' && !held.isAuthority;
}
