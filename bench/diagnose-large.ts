import { keepStateOf } from '../src/app/states/keep-state.ts';
import type { Baseline } from '../src/app/states/state-options.ts';
import { defaultSettings } from '../src/engine/check.ts';
import { connectedCluster } from './connected-cluster.ts';
import { LongestTurn } from './longest-turn.ts';

/** Diagnoses a large cluster like a VS Code window does: prints the time, and the longest time that it blocked. */
const cluster = await connectedCluster();
let baseline: Baseline | undefined;
// The first run includes compilation. Each keeps its state, and the second compares with the first.
for (const round of ['first', 'second']) {
	const turns = new LongestTurn();
	const since = performance.now();
	let collected = since;
	const run = await cluster.diagnose(
		[],
		{
			timeoutMs: 30_000,
			windowMs: 0,
			deep: false,
			settings: defaultSettings,
			only: [],
			route: 'api',
			states: { usesKept: true, baseline },
		},
		{
			signal: AbortSignal.timeout(600_000),
			progress: () => (collected = performance.now()),
			bug: error => console.error(error),
		},
	);
	await keepStateOf(run, AbortSignal.timeout(60_000));
	baseline = run.state && { ...run.state, path: round };
	const findings = run?.report.verdicts.filter(({ verdict }) => verdict.kind === 'failed').length ?? 0;
	console.log(
		`${round} diagnosis: ${((performance.now() - since) / 1000).toFixed(1)} s, ` +
			`of which checks took ${((performance.now() - collected) / 1000).toFixed(1)} s, ${findings} checks failed, ` +
			`${turns.result()}, peak ${(process.resourceUsage().maxRSS / 1024).toFixed(0)} MB`,
	);
}
cluster.close();
process.exit(0);
