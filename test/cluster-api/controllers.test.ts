import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { diagnose, quorum, type JsonReport } from '../support/command-line.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { clusterApiFaults, type ClusterApiFault } from './faults.ts';
import { eventually, startLab, type Lab } from './lab.ts';
import { classCluster } from './manifests.ts';
import { alarmsOf, assertNamed, saveRecordings } from './recordings.ts';

describe('Cluster API with its real controllers', function () {
	this.timeout(1_200_000);
	let lab: Lab;
	let folder: string;

	before(async () => {
		folder = makeTempDir('cluster-api');
		lab = await startLab();
		// The webhooks answer a little after their processes have started.
		await eventually(60, () => apply(lab.clusterClass));
	});
	afterEach(async () => {
		await eventually(60, () => lab.shell('kubectl delete clusters --all --timeout=200s'));
	});
	after(() => lab?.close());

	const apply = (manifest: string) => lab.shell('kubectl apply -f -', manifest);
	const recorded = () => readFileSync(join(folder, 'recording.json'), 'utf8');

	async function report(...args: string[]): Promise<JsonReport> {
		const flags = ['--kubeconfig', lab.kubeconfig, '--window', '0s', '--record', join(folder, 'recording.json')];
		return (await diagnose([...flags, ...args])).report;
	}

	/** The controllers have seen every change, and all Machines are there, ready and up to date. */
	async function isSettled(): Promise<boolean> {
		const { items } = JSON.parse(await lab.shell('kubectl get clusters,kcp,md -o json'));
		const isDone = ({ type, status }) =>
			/^(?:Available|TopologyReconciled|MachinesReady|MachinesUpToDate)$/.test(type)
				? status === 'True'
				: !/^(?:RollingOut|ScalingUp|ScalingDown|Paused)$/.test(type) || status === 'False';
		return (
			items.length > 2 &&
			items.every(
				({ metadata, status }) => status?.observedGeneration === metadata.generation && status.conditions.every(isDone),
			)
		);
	}

	const settle = () => eventually(240, async () => assert.ok(await isSettled(), 'The Cluster has not settled.'));

	it('sound: reports nothing while a Cluster is created, scaled, upgraded and deleted', async () => {
		const samples: string[] = [];
		const alarms: string[] = [];
		const sampleUntil = async (isDone: () => Promise<boolean>) => {
			const deadline = Date.now() + 400_000;
			do {
				assert.ok(Date.now() < deadline, 'The change does not end.');
				alarms.push(...alarmsOf(await report()));
				samples.push(recorded());
				await sleep(2000);
			} while (!(await isDone()));
		};
		for (const shape of [
			{ controlPlanes: 1, workers: 1 },
			{ controlPlanes: 3, workers: 3 },
			{ controlPlanes: 3, workers: 2, version: 'v1.36.0' },
			{ controlPlanes: 1, workers: 1, version: 'v1.36.0' },
		]) {
			await apply(classCluster('sound', shape));
			await sampleUntil(isSettled);
		}
		await lab.shell('kubectl delete cluster sound --wait=false');
		await sampleUntil(async () => (await lab.shell('kubectl get clusters -o name')) === '');
		console.log(`      ${samples.length} samples`);
		assert.deepEqual([...new Set(alarms)], []);
		const kept = Array.from({ length: 16 }, (_, index) => samples[Math.floor((index * samples.length) / 16)] ?? '');
		saveRecordings(Object.fromEntries(kept.map((text, index) => [`sound/${index}`, text])));
	});

	/** Runs the chosen step as printed, after the commands that only read. Logs need a real kubelet. */
	async function follow(fault: ClusterApiFault, { causes: [cause] }: JsonReport): Promise<void> {
		const steps = cause?.steps ?? [];
		const chosen = steps.findIndex(({ text }) => fault.step.test(text));
		assert.ok(chosen >= 0, JSON.stringify(steps));
		const reading = steps
			.slice(0, chosen)
			.flatMap(({ commands = [] }) => commands.filter(each => / (?:get|describe) /.test(each)));
		if (fault.before) {
			assert.match(steps[chosen - 1]?.text ?? '', fault.before[0]);
			await lab.shell(fault.before[1]);
		}
		const FILE = join(folder, 'missing.yaml');
		for (const command of [...reading, ...(steps[chosen]?.commands ?? [])]) {
			await lab.shell(command, '', { FILE, NAME: fault.NAME });
		}
		if (fault.byHand) {
			await lab.shell(fault.byHand);
		}
	}

	for (const fault of clusterApiFaults) {
		it(`${fault.name}: names the cause within two minutes, and its action repairs the Cluster`, async () => {
			const manifest = join(folder, 'cluster.yaml');
			writeFileSync(manifest, fault.manifest);
			writeFileSync(join(folder, 'missing.yaml'), fault.FILE ?? '');
			await apply(fault.manifest);
			if (fault.breaks) {
				await settle();
				if (fault.backup) {
					writeFileSync(join(folder, 'missing.yaml'), await lab.shell(fault.backup));
				}
				await lab.shell(fault.breaks);
			} else {
				const isReported = `kubectl get cluster ${fault.name} -o json | grep -qE 'not exist|not found|WaitingForStartupTimeout'`;
				await eventually(120, () => lab.shell(isReported));
			}
			const since = Date.now();
			const named = await eventually(
				120,
				async () => {
					const found = await report('--manifests', manifest);
					assertNamed(fault, found);
					return found;
				},
				5000,
			);
			const seconds = Math.round((Date.now() - since) / 1000);
			console.log(`      after ${seconds} s: ${named.summary}`);
			assert.ok(seconds <= 120);
			saveRecordings({ [fault.name]: recorded() });
			const { stdout } = await quorum(['capi', 'describe', `default/${fault.name}`, '--kubeconfig', lab.kubeconfig]);
			// Only a diagnosis also gives the state of the management cluster.
			assert.match(`${stdout.split('\n')[0]} The API server is up.`, fault.firstLine);

			await follow(fault, named);
			await (fault.endsDeleted
				? lab.shell(`kubectl wait cluster/${fault.name} --for=delete --timeout=200s`)
				: settle());
			await eventually(60, async () => assert.deepEqual(alarmsOf(await report()), []));
		});
	}
});
