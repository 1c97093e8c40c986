import assert from 'node:assert/strict';
import { replayEvidence } from '../../drills/replay.ts';
import { keptFolder, readDrill } from '../../drills/store.ts';

/** `edit` gives the new text of a file, or nothing to leave it out. */
async function findCauses(drill: string, edit = (_name: string, text: string): string | undefined => text) {
	const { saved } = readDrill(keptFolder, drill).evidence;
	const files = Object.entries(saved.files).map(([name, text]) => [name, edit(name, text)]);
	const { report } = await replayEvidence({ files: Object.fromEntries(files.filter(([, text]) => text)) });
	return report.causes;
}

describe('The saved logs of several members @ci', function () {
	this.timeout(60_000);

	it('show a member that is cut off as the probes do, in one cause without a recovery', async () => {
		for (const [drill, member] of Object.entries({ 'etcd-1-043': 'etcd-5', 'etcd-3-005': 'etcd-1' })) {
			const causes = await findCauses(drill);
			assert.deepEqual(
				causes.map(({ cause, because, impact }) => [cause, because, impact]),
				[['etcd/peer-link-broken', `${member} is cut off from all other members`, 'redundancy']],
			);
			assert.doesNotMatch(causes[0].action, /quorum recover/);
		}
	});

	it('do not show that a member runs if its own log is missing or old', async () => {
		for (const change of [() => undefined, text => text.replaceAll('2026-12-31T03', '2026-12-31T01')]) {
			const causes = await findCauses('etcd-3-005', (name, text) => (name === 'etcd-1.log' ? change(text) : text));
			const ids = causes.map(({ cause }) => cause);
			assert.ok(ids.includes('etcd/member-down') && !ids.includes('etcd/peer-link-broken'), ids.join());
			assert.doesNotMatch(JSON.stringify(causes), /quorum recover/);
		}
	});

	it('have the same fault without the output of etcdctl', async () => {
		const [first] = await findCauses('etcd-1-043', (name, text) => (name.endsWith('.log') ? text : undefined));
		assert.equal(first.fault, (await findCauses('etcd-1-043'))[0].fault);
		assert.match(first.because, /^etcd-5 has no quorum/);
	});

	it('blame a refused change of the members only until it succeeds', async () => {
		const cases = [
			['etcd-1-036', /.*"added member".*\n/g, /refuses to change its members/],
			['kubeadm-4-022', /.*"promote member".*\n/g, /still a learner/],
		] as const;
		for (const [drill, success, refusal] of cases) {
			const describeAll = async edit => (await findCauses(drill, edit)).map(({ because }) => because).join('\n');
			assert.doesNotMatch(await describeAll(undefined), refusal);
			assert.match(await describeAll((_name, text) => text.replace(success, '')), refusal);
		}
	});

	it('do not blame the network for a new member that never started', async () => {
		assert.deepEqual(
			(await findCauses('etcd-1-036')).map(({ cause }) => cause),
			['etcd/member-never-started'],
		);
	});

	it('do not help a member that has lost its settings to start in a new directory', async () => {
		for (const drill of ['etcd-1-072', 'etcd-2-006']) {
			const [{ because, action }] = await findCauses(drill);
			assert.match(because, /may not create its data directory default\.etcd$/);
			assert.match(action, /check --data-dir and its mount first/);
			assert.doesNotMatch(action, /owner/);
		}
	});

	it('name the member, or else its file', async () => {
		const alone = await findCauses('etcd-1-001', (name, text) => (name === 'etcd-3.log' ? text : undefined));
		assert.match(alone[0].because, /^this member cannot read/);
		assert.match((await findCauses('etcd-1-001'))[0].because, /^etcd-3 cannot read/);
		assert.match((await findCauses('etcd-1-037'))[0].because, /^the member in etcd-1\.log cannot read/);
	});

	it('blame no member for the damage of another one in the same file', async () => {
		const { files } = readDrill(keptFolder, 'etcd-1-016').evidence['saved'];
		for (const strip of [
			text => text,
			text => text.replace(/^.*? etcd\[\d+\]: /gm, '').replace(/^.* systemd\[.*\n/gm, ''),
		]) {
			const both = strip(files['etcd-1.log'] + files['etcd-2.log']);
			const { report } = await replayEvidence({ files: { 'both.log': both, 'etcd-3.log': files['etcd-3.log'] } });
			assert.equal(report.causes[0].because, 'the data directory of the member in both.log is damaged');
		}
	});

	it('have the reason of the member that rejects its peers, and no cause for those', async () => {
		for (const [drill, member] of Object.entries({ 'etcd-1-052': 'etcd-3', 'etcd-1-053': 'etcd-1' })) {
			const [first, ...others] = await findCauses(drill);
			assert.ok(first.because.startsWith(`${member} rejects a certificate`), first.because);
			assert.ok(others.every(({ cause }) => !cause.startsWith('log/')));
		}
	});

	it('keep the cause of a member that another host rejects', async () => {
		const causes = await findCauses('etcd-1-052', (name, text) =>
			name === 'etcd-1.log' ? text.replaceAll('"remote-addr":"10.78.0.13:', '"remote-addr":"10.78.0.14:') : text,
		);
		const sentences = causes.map(({ because }) => because).join('; ');
		assert.match(sentences, /etcd-3 rejects a certificate/);
		assert.match(sentences, /reject the peer certificate of/);
	});

	it('have the fault that the probes show for a certificate', async () => {
		const { report } = await replayEvidence(readDrill(keptFolder, 'etcd-1-052').evidence['endpoints']);
		assert.equal(report.causes[0].fault, (await findCauses('etcd-1-052'))[0].fault);
	});

	it('have a fault for each known problem', async () => {
		const [{ cause, fault }] = await findCauses('etcd-1-031');
		assert.deepEqual([cause, fault], ['log/known-problem', 'no-leader']);
	});

	it('come before the errors of etcdctl', async () => {
		assert.match((await findCauses('etcd-1-065'))[0].because, /^etcd-1 stopped/);
		assert.equal((await findCauses('etcd-1-031'))[0].because, 'etcd has no leader');
	});
});

describe('The saved log of a kubelet @ci', () => {
	it('has no open error about a pod whose failure the report shows', async () => {
		const { report } = await replayEvidence(readDrill(keptFolder, 'kubeadm-1-001').evidence['saved']);
		assert.match(report.causes[0].because, /^kube-controller-manager cannot read/);
		assert.equal(report.anomalies, undefined);
	}).timeout(60_000);
});
