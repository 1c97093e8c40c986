// These are models: each run adds made-up lines to the recording of a healthy lab.
import assert from 'node:assert/strict';
import { replayEvidence } from '../../drills/replay.ts';
import { keptFolder, listDrills, readDrill } from '../../drills/store.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';
import { listRecordings } from '../../support/recordings.ts';

const error = 'failed to align the moon';

/** As a pod writes it, every five seconds up to `now`. */
function writeErrors(now: number): string[] {
	return Array.from({ length: 12 }, (_, index) => {
		const time = new Date(now - (11 - index) * 5000).toISOString();
		return `${time} E${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 23)}000       1 moon.go:1] ${error}`;
	});
}

describe('An error that no rule knows, in any running part of a cluster that works,', function () {
	this.timeout(300_000);

	it('is in the report, and does not change the exit code', async () => {
		const drills = listDrills(keptFolder)
			.filter(name => name.startsWith('kubeadm'))
			.map(name => readDrill(keptFolder, name));
		const programs = new Set();
		for (const { name, evidence } of drills.filter(({ faults }) => faults.length === 0)) {
			const healthy = await replayEvidence(evidence['kubeconfig']);
			const recording = JSON.parse(evidence['kubeconfig'].recording);
			const { systemLogs = [], now } = recording.facts;
			for (const [program, [log]] of Map.groupBy(systemLogs, ({ container }) => container)) {
				const changed = systemLogs.map(each => (each === log ? { ...each, lines: writeErrors(now) } : each));
				const facts = { ...recording.facts, systemLogs: changed };
				const { code, report } = await replayEvidence({ recording: JSON.stringify({ ...recording, facts }) });
				assert.ok(
					report.anomalies?.items.some(({ text }) => text.includes(error)),
					`${name}: ${program}`,
				);
				assert.equal(code, healthy.code);
				programs.add(program);
			}
		}
		assert.equal(programs.size, 6);
	});
});

describe('The same error in kube-proxy, beside any recorded fault,', function () {
	this.timeout(300_000);
	const neededLayers = ['host', 'runtime', 'kubelet', 'etcd', 'api-server'];

	it('removes no cause, and is shown unless something fails that kube-proxy needs', () => {
		const drills = listDrills(keptFolder)
			.filter(name => name.startsWith('kubeadm'))
			.flatMap(name =>
				['kubeconfig', 'ssh'].map(access => [
					`${name}/${access}`,
					readDrill(keptFolder, name).evidence[access]?.recording,
				]),
			);
		const isOfProxy = ({ container }) => container === 'kube-proxy';
		const names = [...listRecordings(), ...drills]
			.filter(([, text]) => text?.includes('"systemLogs"') && JSON.parse(text).facts.systemLogs?.some(isOfProxy))
			.map(([name]) => name);
		assert.ok(names.length >= 20, `Only ${names.length} have this log.`);
		const dropped = names.filter(name => {
			const before = judgeRecorded(name);
			const { causes, report } = judgeRecorded(name, ({ systemLogs, now }) =>
				systemLogs.find(isOfProxy).lines.push(...writeErrors(now)),
			);
			assert.deepEqual(
				causes.map(({ cause }) => cause),
				before.causes.map(({ cause }) => cause),
				name,
			);
			const isExplained = causes.some(
				({ layer = 'etcd', impact }) => impact !== 'load' && neededLayers.includes(layer),
			);
			return !isExplained && !JSON.stringify(report).includes(error);
		});
		assert.deepEqual(dropped, []);
	});
});
