import { explain } from '../../../src/engine/explain.ts';
import { nodeFaults } from '../../cluster/node-fault-list.ts';
import { assertNodeReport } from '../../cluster/node-recordings.ts';
import { workFaults } from '../../cluster/node-work-recipes.ts';
import { assertOneCause, workSources } from '../../cluster/node-work-recordings.ts';
import { assertNamed, assertSound, objectIncidents } from '../../cluster/objects/recordings.ts';
import { assertScenarioReport, scenarios, type Scenario } from '../../cluster/scenarios.ts';
import { readScenario } from '../../support/recordings.ts';
import type { Invariant, Judged } from '../invariant.ts';

/** What the kubeadm lab demands of a report, by the name of the input that it has recorded. */
export const expectations: [name: string, check: (judged: Judged) => void][] = [];

function expect(name: string, check: (judged: Judged) => void): void {
	expectations.push([`recording/${name}`, check]);
}

for (const scenario of Object.keys(scenarios) as Scenario[]) {
	const hasFiles = Object.keys(readScenario(scenario)).length > 1;
	expect(hasFiles ? `${scenario} with its files` : scenario, ({ report }) => assertScenarioReport(scenario, report));
}
for (const fault of nodeFaults) {
	expect(`nodes/${fault.name}`, ({ report }) => assertNodeReport(fault, report));
}
for (const name of ['healthy', 'reboot', 'host-path']) {
	expect(`nodes/${name}`, ({ report }) => assertNodeReport(undefined, report));
}
for (const fault of workFaults) {
	for (const source of workSources) {
		expect(`nodes/${fault.name}-${source}`, ({ report, code }) => assertOneCause(fault, source, report, code));
	}
}
expect('objects/sound', ({ run }) => assertSound(explain(run.report)));
for (const incident of objectIncidents) {
	expect(`objects/${incident.name}`, ({ run }) => assertNamed(incident, explain(run.report)));
	expect(`objects/${incident.name} repaired`, ({ run }) => assertSound(explain(run.report)));
}

export const labFaults: Invariant = {
	title: 'A recording of the kubeadm lab names its fault, and has no cause without one',
	check(judged) {
		for (const [name, check] of expectations) {
			if (name === judged.name) check(judged);
		}
	},
};
