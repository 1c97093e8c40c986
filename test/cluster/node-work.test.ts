import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { makeTempDir } from '../support/temp-dir.ts';
import { followOnEachHost } from './follow-node-action.ts';
import { allNodes, makeFault, onNode, removeFault } from './lab-node.ts';
import { readNodeRecordings, shrink, writeNodeRecordings } from './node-recordings.ts';
import { diagnoseFrom, type NodeReport } from './node-reports.ts';
import { workFaults } from './node-work-recipes.ts';
import { assertOneCause, workSources, type WorkSource } from './node-work-recordings.ts';
import { cluster } from './shared-cluster.ts';

async function diagnose(source: WorkSource) {
	const file = join(makeTempDir('work'), 'recording.json');
	const args = ['--format', 'json', '--window', '0', '--timeout', '15s', '--record', file];
	const { stdout, stderr, code } = await (source === 'ssh'
		? diagnoseFrom('ssh', args)
		: cluster.quorum(
				{ XDG_STATE_HOME: makeTempDir('state') },
				'diagnose',
				'--kubeconfig',
				cluster.kubeconfig,
				...args,
			));
	assert.notEqual(stdout, '', stderr);
	return { source, code, report: JSON.parse(stdout) as NodeReport, recording: readFileSync(file, 'utf8') };
}

describe('The diagnosis of components that run, over ssh and with only a kubeconfig', function () {
	this.timeout(600_000);
	before(() => cluster.start());

	for (const fault of workFaults) {
		it(`names ${fault.title} once, and its steps repair it (node/${fault.name})`, async () => {
			let isRepaired = false;
			try {
				await makeFault(fault);
				const runs = await Promise.all(workSources.map(diagnose));
				const saved = runs.map(({ source, recording }) => [`${fault.name}-${source}`, shrink(recording)]);
				writeNodeRecordings({ ...readNodeRecordings(), ...Object.fromEntries(saved) });
				runs.forEach(({ source, report, code }) => assertOneCause(fault, source, report, code));
				const [{ report } = assert.fail()] = runs;
				if (fault.at) {
					const line = await onNode('cp1', `grep -n -m1 -e '${fault.at[1]}' ${fault.at[0]}`);
					assert.equal(report.causes[0]?.location?.line, Number.parseInt(line));
				}
				await followOnEachHost(fault, report);
				await Promise.all(allNodes.map(node => onNode(node, "sleep 5; within 90 'works && all_ready && leases_held'")));
				isRepaired = true;
				// An error in the log of a running component counts for 30 s after its last line.
				await sleep(30_000);
				for (const after of await Promise.all(workSources.map(diagnose))) {
					const causes = after.report.causes.filter(({ cause }) => !cause.startsWith('etcd/'));
					assert.deepEqual(causes, [], after.report.summary);
				}
			} finally {
				await removeFault(fault, isRepaired);
			}
		});
	}
});
