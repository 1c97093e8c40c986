import assert from 'node:assert/strict';
import { replayEvidence } from '../../drills/replay.ts';
import { keptFolder, listDrills, readDrill } from '../../drills/store.ts';
import { readRows } from '../../support/report-table.ts';

/** The ID of the first cause, if it is right. Another test compares the table with the product. */
function findRightCause(name: string, access: string): string | undefined {
	const [input = '', , causes = ''] = readRows(`drill/${name}/${access} `)[0]?.split('\t') ?? [];
	return input.endsWith(': right)') && !input.includes(' + ') ? causes.split(' ')[0] : undefined;
}

async function findFirstCause(name: string, access: string) {
	return (await replayEvidence(readDrill(keptFolder, name).evidence[access])).report.causes[0];
}

describe('One fault of a drill @ci', function () {
	this.timeout(300_000);
	const names = listDrills(keptFolder);

	it('has the same cause on its node as over ssh', () => {
		// Only a test between two hosts shows what is wrong with their link.
		const seen = names.filter(
			name =>
				findRightCause(name, 'node') &&
				findRightCause(name, 'ssh') &&
				findRightCause(name, 'ssh') !== 'host/peer-connections-fail',
		);
		const list = access => seen.map(name => `${name} ${findRightCause(name, access)}`);
		assert.ok(seen.length >= 30);
		assert.deepEqual(list('node'), list('ssh'));
	});

	it('gets no advice to give a host the address of another one', async () => {
		const { cause, because, action } = await findFirstCause('etcd-1-017', 'ssh');
		assert.equal(cause, 'host/address-missing');
		assert.match(because, /^--listen-peer-urls .* etcd-2$/);
		assert.doesNotMatch(action, /Give etcd-1/);
	});

	it('is not a refused unit once that was edited', async () => {
		const recording = JSON.parse(readDrill(keptFolder, 'kubeadm-4-017').evidence['ssh'].recording);
		// systemd logs its refusal again while the host is read.
		for (const { state } of recording.facts.hosts) state.files.forEach(file => (file.modifiedAt = state.now + 60_000));
		const { report } = await replayEvidence({ recording: JSON.stringify(recording) });
		assert.match((await findFirstCause('kubeadm-4-017', 'ssh')).because, /systemd refuses/);
		assert.doesNotMatch(report.causes[0].because, /systemd refuses/);
	});
});
