import { t } from '../../base/localize.ts';
import { listConnections } from '../../model/connections/faults.ts';
import type { HostService } from '../../model/host.ts';
import type { HostCheck } from '../analysis/fault.ts';

/** Makes a check unknown for each connection to these services that a host needs, and could not test. */
export function withUntested(services: readonly HostService[], check: HostCheck): HostCheck {
	return {
		...check,
		*run(facts, params, at) {
			yield* check.run(facts, params, at);
			for (const { from, connection } of listConnections(facts.hosts)) {
				const { service, isNeeded, outcome, url, detail = '' } = connection;
				if (services.includes(service) && isNeeded && outcome === 'unknown') {
					yield { unknown: t('{0} could not test {1}: {2}', from.name, url, detail) };
				}
			}
		},
	};
}
