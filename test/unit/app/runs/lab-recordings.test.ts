import { readFileSync } from 'node:fs';
import { assertReplay, recordingOf, scenarios, type Scenario } from '../../../cluster/scenarios.ts';

describe('A recording of the kubeadm lab', () => {
	for (const scenario of Object.keys(scenarios) as Scenario[]) {
		it(`names the cause of ${scenario}`, () => assertReplay(scenario, readFileSync(recordingOf(scenario))));
	}
});
