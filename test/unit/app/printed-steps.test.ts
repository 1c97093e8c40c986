// These are models: each test changes the facts of a recording of the kubeadm lab.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { replay } from '../../../src/app/runs/replay.ts';
import { parseFiles } from '../../../src/config/parse/parse.ts';
import { specsOf } from '../../../src/config/parse/specs.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { dataDirOf } from '../../../src/etcd/steps/member-steps.ts';
import { restart, start } from '../../../src/etcd/steps/steps.ts';
import type { ActionStep } from '../../../src/model/action.ts';
import { readNodeRecordings } from '../../cluster/node-recordings.ts';

type Recorded = ReturnType<typeof JSON.parse>;

const lab = join(import.meta.dirname, '..', '..', 'recordings', 'lab');
let recordings: Record<string, string>;

function judged(name: string, change: (facts: Recorded) => void = () => undefined) {
	const recording = JSON.parse(recordings[name] ?? '');
	change(recording.facts);
	const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
	const { causes } = explain(report);
	const steps = causes.flatMap(cause => cause.steps.flatMap(step => [step, ...(step.byHand ?? [])]));
	return { report, causes, steps, action: causes.map(({ action }) => action).join('\n') };
}

function etcdPod(facts: Recorded, node: string): Recorded {
	return facts.pods.objects.find(({ metadata }: Recorded) => metadata.name === `etcd-${node}`);
}

/** As after a recovery that gave up these members. */
function removeMembers(facts: Recorded, ...names: readonly string[]): void {
	for (const reply of Object.values<Recorded>(facts).filter(Array.isArray).flat()) {
		if (reply?.answer?.members) {
			reply.answer.members = reply.answer.members.filter(({ name }: Recorded) => !names.includes(name));
		}
		if (reply?.silence && names.includes(reply.memberName)) {
			delete reply.memberId;
			delete reply.memberName;
		}
	}
}

describe('Printed steps', function () {
	this.timeout(60_000);
	before(() => {
		recordings = readNodeRecordings();
		for (const file of readdirSync(lab).filter(name => name.endsWith('.json.gz'))) {
			const files = JSON.parse(gunzipSync(readFileSync(join(lab, file))).toString());
			recordings[file.replace('.json.gz', '')] = files['recording.json'];
		}
	});

	describe('name the data directory of the host', () => {
		const member = { id: '3', name: 'cp3', endpoint: 'https://10.77.0.13:2379' };
		const factsOf = (name: string): Recorded => JSON.parse(recordings[name] ?? '').facts;
		const pathIn = (facts: Recorded) => dataDirOf(member, facts).path('');
		const unknown = { variable: 'DATA_DIR', after: '' };
		const files = (...texts: readonly string[]) => ({
			manifests: specsOf(
				parseFiles(
					texts.map((text, at) => ({ path: `${at}/etcd.${text.includes('[Service]') ? 'service' : 'yaml'}`, text })),
				),
			),
		});
		const manifest = (volume: string) => `apiVersion: v1
kind: Pod
metadata: { name: etcd }
spec:
  containers:
  - name: etcd
    image: registry.k8s.io/etcd:3.6.1-0
    command: [etcd, --name=cp3, --data-dir=/var/lib/etcd]
    volumeMounts: [{ name: data, mountPath: /var/lib/etcd }]
  volumes: [{ name: data, ${volume} }]`;
		const unit = (program: string) => `[Service]\nExecStart=${program} --name=cp3 --data-dir=/srv/etcd\n`;

		it('as it was read there, also if the pod in the cluster is older', () => {
			const [moved, before] = [factsOf('host-path'), factsOf('healthy')];
			assert.equal(pathIn({ ...before, hosts: moved.hosts }), '/var/lib/etcd-restored');
		});

		it('through the volumes of the pod', () => {
			const { hosts: _hosts, ...facts } = factsOf('healthy');
			const volume = etcdPod(facts, 'cp3').spec.volumes.find(({ name }: Recorded) => name === 'etcd-data');
			volume.hostPath.path = '/mnt/etcd';
			assert.equal(pathIn(facts), '/mnt/etcd');
			delete volume.hostPath;
			assert.deepEqual(pathIn(facts), unknown);
		});

		it('from files that show it and agree', () => {
			const restored = manifest('hostPath: { path: /var/lib/etcd-restored }');
			assert.equal(pathIn(files(restored)), '/var/lib/etcd-restored');
			assert.equal(pathIn(files(unit('/usr/bin/etcd'))), '/srv/etcd');
			for (const texts of [
				[manifest('emptyDir: {}')],
				[restored, manifest('hostPath: { path: /var/lib/etcd }')],
				[unit('/usr/bin/docker run -v /data:/srv/etcd quay.io/coreos/etcd:v3.6.1 /usr/local/bin/etcd')],
				['name: cp3\ndata-dir: /etcd-data\nlisten-client-urls: http://0.0.0.0:2379\n'],
			]) {
				assert.deepEqual(pathIn(files(...texts)), unknown, texts.join());
			}
		});

		it('and not that of the old pod of a member that is in another cluster', () => {
			const { hosts: _hosts, ...facts } = factsOf('healthy');
			assert.equal(pathIn(facts), '/var/lib/etcd');
			facts.statuses[2].answer.clusterId = 'abc';
			assert.deepEqual(pathIn(facts), unknown);
		});

		it('in the commands of a cause', () => {
			const { action } = judged('data-lost', facts => {
				const { volumes } = etcdPod(facts, 'cp1').spec;
				volumes.find(({ name }: Recorded) => name === 'etcd-data').hostPath.path = '/mnt/etcd';
			});
			assert.match(action, /`quorum inspect \/mnt\/etcd`[^]*`mv \/mnt\/etcd\/member /);
			assert.doesNotMatch(action, /\/var\/lib\/etcd/);
		});
	});

	describe('change a setting before the start that applies it', () => {
		const members = ['a', 'b'].map(name => ({ id: name, name, endpoint: `http://${name}:2379` }));

		it('for each kind of change, and one member at a time', () => {
			for (const change of [{ setFlags: ['--x=1'] }, { removeFlags: ['--x'] }, { version: '3.6' }]) {
				assert.match(restart(members.slice(1), change).text, /^On b, .*(--x|3\.6).* Restart etcd on b\.$/);
				assert.match(restart(members, change).text, /^Change one member at a time.*(--x|3\.6).* Then restart/);
				assert.match(start(members, 'Start them.', change).text, /^On a and b, .*(--x|3\.6).* Start them\.$/);
			}
		});
	});

	describe('for a node that is no longer a member', () => {
		const starts = ({ kind, text, commands = [] }: ActionStep) =>
			kind === 'start' ||
			kind === 'restart' ||
			/systemctl (?:re)?start|(?<!not )\b(?:re)?start (?:it|the|etcd)/i.test([text, ...commands].join(' '));

		for (const name of ['kubelet-stopped', 'kubelet-off', 'runtime', 'kubelet-config', 'disk-full', 'database']) {
			it(`reset it and join it again, and start nothing: ${name}`, () => {
				assert.ok(judged(name).steps.some(starts), 'a member is started');
				const { causes, steps, action, report } = judged(name, facts => removeMembers(facts, 'cp3'));
				assert.deepEqual(
					causes.map(({ because }) => because),
					['cp3 has an etcd pod or data, but is no longer a member'],
				);
				assert.deepEqual(steps.filter(starts), []);
				assert.match(
					action,
					/quorum inspect \/var\/lib\/etcd`[^]*mv .* && kubeadm reset[^]*delete node -- cp3[^]*--print-join-command/,
				);
				const ofNode = findingsOf(report).filter(({ subject }) => 'name' in subject && subject.name === 'cp3');
				assert.deepEqual(
					ofNode.filter(({ remedy }) => !remedy.startsWith('Do not start')),
					[],
				);
			});
		}

		it('do not come from the list of a member without a leader', () => {
			const { action } = judged('kubelet-off', facts => {
				removeMembers(facts, 'cp3');
				facts.statuses.forEach(({ answer }: Recorded) => answer && (answer.leaderId = '0'));
			});
			assert.doesNotMatch(action, /kubeadm reset/);
		});
	});

	describe('without quorum', () => {
		const failed = (name: string) => ({
			name,
			destination: name,
			failure: { message: 'No route.', isUnreachable: true },
		});

		it('name the recovery for members that are gone', () => {
			assert.match(judged('majority-wiped').action, /gone for good[^]*`quorum recover assess --hosts hosts\.json`/);
			assert.doesNotMatch(judged('kubelet-stopped').action, /quorum recover/);
		});

		it('do not repeat the login that has failed, by name or by address', () => {
			assert.match(judged('majority-wiped').action, /quorum diagnose --ssh 10\.77\.0\.11/);
			for (const hosts of [['cp1', 'cp2'], ['root@10.77.0.11']]) {
				const { action } = judged('majority-wiped', facts => (facts.hosts = hosts.map(failed)));
				assert.doesNotMatch(action, /diagnose --ssh.* 10\.77\.0\.11/);
				assert.match(action, /SSH to 10\.77\.0\.11.* has just failed[^]*quorum recover assess/);
			}
		});
	});
});
