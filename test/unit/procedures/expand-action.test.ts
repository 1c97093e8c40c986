import assert from 'node:assert/strict';
import { commandWriter } from '../../../src/app/command-writer.ts';
import { actionText } from '../../../src/engine/action-text.ts';
import { writeSteps } from '../../../src/engine/commands.ts';
import { listedMember } from '../../../src/etcd/analysis/votes.ts';
import { findWhyDown } from '../../../src/etcd/steps/host-steps.ts';
import { keepOneMember } from '../../../src/etcd/steps/keep-one-member.ts';
import { stopAndReplace } from '../../../src/etcd/steps/member-steps.ts';
import { etcdctl, readLog, restart, saveSnapshot, start, stop } from '../../../src/etcd/steps/steps.ts';
import { manual, onHost, restoredBy, type Step } from '../../../src/model/action.ts';
import { installations } from '../../support/installations.ts';

const listed = [1, 2, 3].map(n => ({
	id: `a${n}`,
	name: `cp${n}-0123abcd`,
	peerUrls: [`https://10.0.0.${n}:2380`],
	clientUrls: [`https://10.0.0.${n}:2379`],
	isLearner: false,
}));
const members = listed.map(listedMember);
const known = { statuses: [], memberLists: [], now: 0 };

function written(distribution: string, action: readonly Step[], more: object = {}) {
	const statefulSet = distribution === 'statefulSet' ? installations.statefulSet.set : undefined;
	const facts = { ...known, etcdAccess: { distribution, statefulSet }, ...more };
	const steps = writeSteps(action, commandWriter(facts));
	return { steps, text: actionText(steps), commands: steps.flatMap(({ commands = [] }) => commands) };
}

describe('The action of a cause', () => {
	const replacement = () => stopAndReplace(listed[0], known);

	it('replaces a server of K3s by its Node, and adds no member by hand', () => {
		const annotations = { 'etcd.k3s.cattle.io/node-name': 'cp1-0123abcd' };
		const nodes = {
			objects: [{ metadata: { name: 'cp1.example', annotations, labels: { 'node-role.kubernetes.io/etcd': 'true' } } }],
		};
		const { commands, steps } = written('k3s', replacement(), { nodes });
		assert.deepEqual(commands, [
			'systemctl stop k3s',
			'quorum inspect /var/lib/rancher/k3s/server/db/etcd',
			'k3s kubectl delete node --ignore-not-found -- cp1.example',
			'mv -T /var/lib/rancher/k3s/server/db /var/lib/rancher/k3s/server/db-19700101T000000Z',
			'systemctl start --no-block k3s',
		]);
		assert.deepEqual(restoredBy(steps), [members[0]]);
	});

	it('reads the log of the runtime on Talos, and not that of the kubelet', () => {
		const step = manual('Read it.', { host: 'cp1', calls: [onHost('journalctl', '--unit=containerd.service')] });
		assert.deepEqual(written('talos', [step]).commands, ['talosctl --nodes=cp1 logs cri --tail=50']);
	});

	it('replaces a member of Talos after the comparison of its data', () => {
		const verbs = written('talos', replacement()).commands.map(command => command.split(' ').slice(1, 5).join(' '));
		assert.deepEqual(verbs, [
			'--nodes=10.0.0.1 copy /var/lib/etcd inspect-cp1-0123abcd',
			'inspect inspect-cp1-0123abcd',
			'--nodes=HEALTHY etcd remove-member a1',
			'--nodes=10.0.0.1 copy /var/lib/etcd etcd-cp1-0123abcd',
			'--nodes=10.0.0.1 reset --graceful=false --reboot',
		]);
	});

	for (const name of ['k3s', 'rke2', 'talos', 'openshift', 'statefulSet']) {
		it(`has no part of a forced new cluster on ${name}, but all its warnings`, () => {
			const { text, steps } = written(name, keepOneMember(listed[0], listed.slice(1), known, false));
			assert.doesNotMatch(text, /force-new-cluster|\bmv |member add|systemctl/);
			assert.match(text, /Continue only if cp1-0123abcd has the data[^]*Writes that only the other members have/);
			assert.equal(new Set(restoredBy(steps).map(({ id }) => id)).size, 3);
		});
	}

	it('reboots the nodes of Talos one at a time', () => {
		const { steps } = written('talos', [restart(members.slice(0, 2))]);
		assert.deepEqual(
			steps.map(({ kind, commands, members }) => [kind, commands, members?.length]),
			[
				['restart', ['talosctl --nodes=10.0.0.1 reboot'], 1],
				['wait', undefined, undefined],
				['restart', ['talosctl --nodes=10.0.0.2 reboot'], 1],
			],
		);
	});

	it('starts all members in one step, with its warning', () => {
		const { steps } = written('rke2', [start(members, 'Start them.', { warning: 'Careful.' })]);
		assert.deepEqual(
			steps.map(({ kind, commands, members, warning }) => [kind, commands, members?.length, warning]),
			[['start', ['systemctl start --no-block rke2-server'], 3, 'Careful.']],
		);
	});

	it('starts the agent on a worker of K3s', () => {
		const intent = { to: 'start', component: 'kubelet', lead: 'Start it.' } as const;
		const step = manual('Start it.', { host: 'w1', intent, calls: [onHost('systemctl', 'start', 'kubelet')] });
		const nodes = { objects: [{ metadata: { name: 'w1' } }] };
		assert.deepEqual(written('k3s', [step], { nodes }).commands, ['systemctl start --no-block k3s-agent']);
		assert.deepEqual(written('kubeadm', [step], { nodes }).commands, ['systemctl start kubelet']);
	});

	it('reads the log where it is', () => {
		const commandOn = (name: string) => written(name, [readLog(members[0], 'Read it.')]).commands.join();
		assert.match(commandOn('k3s'), /^journalctl --unit=k3s /);
		assert.match(commandOn('kubeadm'), /crictl logs/);
		assert.match(commandOn('talos'), /^talosctl --nodes=10.0.0.1 logs etcd/);
		assert.match(commandOn('unknown'), /^journalctl --unit=etcd /);
	});

	it('asks for no SSH to Talos', () => {
		assert.deepEqual(written('talos', [findWhyDown(members.slice(0, 1))]).commands, [
			'talosctl --nodes=10.0.0.1 support --no-encryption --output=support.zip',
			'quorum inspect support.zip',
		]);
	});

	describe('in a StatefulSet', () => {
		const run = (...args: string[]): Step => ({ kind: 'run', text: 'Run this.', calls: [etcdctl(undefined, ...args)] });

		it('keeps commands that leave the members as they are', () => {
			assert.equal(written('statefulSet', [run('defrag'), run('alarm', 'disarm')]).commands.length, 2);
		});

		it('warns that a snapshot needs space in the pod', () => {
			assert.match(
				written('statefulSet', [saveSnapshot(members[0], 0)]).text,
				/Warning: The file is written in the pod/,
			);
		});

		for (const verb of ['add', 'remove', 'update', 'promote']) {
			it(`ends before "member ${verb}", and before the stop that prepares it`, () => {
				const action = [stop(members), run('member', verb, '1'), run('alarm', 'disarm')];
				assert.match(written('statefulSet', action).text, /^Quorum has no plan for this[^\n]*$/);
				assert.deepEqual(written('statefulSet', action.slice(1)).commands, []);
			});
		}
	});
});
