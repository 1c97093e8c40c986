import assert from 'node:assert/strict';
import { keptFolder, readDrill } from '../../drills/store.ts';
import { inspectTexts } from '../../support/case-texts.ts';

function readFiles(name: string, edit = (text: string, _file: string) => text) {
	const files = Object.entries(readDrill(keptFolder, name).evidence['saved'].files);
	return files.map(([file, text]) => [file, edit(text, file).trimEnd().split('\n')]);
}

const inspect = files => inspectTexts(Object.fromEntries(files));
const listIds = ({ report }) => (report.causes ?? []).map(({ cause }) => cause);

describe('The saved logs of several members @ci', function () {
	this.timeout(120_000);

	for (const name of ['etcd-1-000', 'etcd-1-001', 'etcd-1-006', 'etcd-1-016', 'etcd-1-046', 'etcd-3-013']) {
		it(`give one cause for an exit and all that others saw of it: ${name}`, async () => {
			assert.deepEqual(listIds(await inspect(readFiles(name))), ['log/member-exits']);
		});
	}

	it('give one cause for a closed port, also if its peer URL has a name', async () => {
		assert.deepEqual(listIds(await inspect(readFiles('etcd-1-002'))), ['etcd/member-down']);
	});

	it('keep a missed peer as a cause if no log shows its return', async () => {
		const files = readFiles('etcd-1-046').filter(([file]) => file !== 'etcd-1.log');
		assert.ok(listIds(await inspect(files)).includes('log/peers-unreachable'));
	});

	it('keep the missing peer as a cause if the member that exits has another address', async () => {
		const elsewhere = (text, file) => (file === 'etcd-1.log' ? text.replaceAll('10.78.0.11', '10.78.0.91') : text);
		assert.deepEqual(listIds(await inspect(readFiles('etcd-1-000', elsewhere))).sort(), [
			'etcd/member-down',
			'log/member-exits',
		]);
	});

	it('keep it if the log of the exit is weeks older than the others', async () => {
		const older = (text, file) =>
			file === 'etcd-1.log' ? text.replaceAll('2026-12-30', '2026-11-02').replace(/^Dec 30/gm, 'Nov 02') : text;
		assert.ok(listIds(await inspect(readFiles('etcd-1-000', older))).includes('etcd/member-down'));
	});

	it('keep it if its host does not even refuse a connection', async () => {
		const cutOff = text => text.replaceAll('connection refused', 'no route to host');
		assert.ok(listIds(await inspect(readFiles('etcd-1-000', cutOff))).includes('log/peers-unreachable'));
	});

	it('keep it if the member that exits has only tried to listen there', async () => {
		const edit = (text, file) =>
			file === 'etcd-1.log'
				? text.replace(/^.*now serving.*\n/gm, '').replace(/(advertise.{10,40}?)10\.78\.0\.11/gi, '$1elsewhere')
				: text;
		assert.ok(listIds(await inspect(readFiles('etcd-1-000', edit))).includes('etcd/member-down'));
	});

	it('do not blame the stop before a start that fails', async () => {
		for (const name of ['etcd-1-020', 'etcd-1-035', 'etcd-1-065']) {
			const { causes } = await inspect(readFiles(name));
			assert.ok(causes.length > 0);
			assert.doesNotMatch(causes.join(), /stopped from outside/, name);
		}
	});
});

describe('The saved logs of several programs @ci', () => {
	it('give one cause for a file that they share, and two for two files', async () => {
		const other = (text, file) => (file === 'kubelet.log' ? text.replaceAll('pki/ca.crt', 'pki/own.crt') : text);
		assert.equal(listIds(await inspect(readFiles('kubeadm-1-006'))).length, 1);
		assert.equal(listIds(await inspect(readFiles('kubeadm-1-006', other))).length, 2);
	});

	it('give one cause for the services that a server rejects, and name their logs', async () => {
		const { report } = await inspect(readFiles('kubeadm-4-010'));
		const rejected = report.causes.filter(({ because }) => /credentials of (?!kubectl)/.test(because));
		assert.equal(rejected.length, 1);
		assert.match(rejected[0].evidence.join(), /kube-scheduler\.log/);
	});
});
