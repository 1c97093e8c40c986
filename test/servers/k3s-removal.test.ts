import assert from 'node:assert/strict';
import { guidance } from '../../src/operations/maintenance/distributions.ts';
import { startK3sServers, type K3sServers } from '../support/k3s-servers.ts';

describe('The printed removal of a K3s server that runs @release', function () {
	this.timeout(300_000);
	let rig: K3sServers;
	before(async () => {
		rig = await startK3sServers();
	});
	after(() => rig?.close());

	/** Runs the commands of a section of the guide. After the Node is deleted, it waits for longer than RestartSec, as a user does. */
	async function follow(title: string, name: string, other: string): Promise<void> {
		const section =
			guidance('k3s')
				.split('\n## ')
				.find(each => each.startsWith(title)) ?? assert.fail(title);
		for (const [, block = ''] of section.matchAll(/```sh\n([^]*?)```/g)) {
			const command = block.replaceAll('NAME', name);
			await (command.includes('delete node')
				? rig.hosts.run(other, 'sh -e', `${command}\nsleep 9`)
				: rig.hosts.run(name, 'sh -e', command));
		}
	}

	async function assertGone(name: string, other: string, left: readonly string[]): Promise<void> {
		const journal = await rig.hosts.run(name, 'journalctl -u k3s');
		assert.equal(journal.match(/Starting k3s v/g)?.length, 1, 'The server has started again.');
		await rig.hosts.run(name, '! systemctl -q is-active k3s && ! systemctl -q is-enabled k3s');
		const members = await rig.hosts.run(other, 'etcdctl put key value && etcdctl member list');
		assert.deepEqual(members.match(/(?<=started, )s\d/g)?.sort(), left);
	}

	it('does not let the first server start an empty cluster', async () => {
		await follow('Remove a member that runs', 's1', 's2');
		await assertGone('s1', 's2', ['s2', 's3']);
	});

	it('keeps the quorum of two servers, and does not let the removed one start again', async () => {
		await follow('Remove one of only two servers', 's3', 's2');
		await assertGone('s3', 's2', ['s2']);
		assert.doesNotMatch(await rig.hosts.run('s3', 'systemctl cat k3s'), /Restart=no/);
	});
});
