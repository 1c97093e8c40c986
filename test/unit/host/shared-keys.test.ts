// Apart from the first, these are models: each changes the digests in a recording of the kubeadm lab.
import assert from 'node:assert/strict';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import check from '../../../src/host/checks/shared-key-differs.ts';
import { otherSigningKey, readLeadRecordings } from '../../cluster/lead-faults.ts';
import { verdictOf } from '../../support/facts.ts';

describe('host/shared-key-differs', () => {
	let recording: string;
	before(() => (recording = readLeadRecordings()[otherSigningKey.name]));

	/** For each file below pki, the keys of cp1, cp2 and cp3. Without keys, a node does not encrypt. */
	function find(files: Record<string, (string[] | undefined)[]>, change = (_state, _index) => {}): string[] {
		const { hosts } = JSON.parse(recording).facts;
		const same = [['a'], ['a'], ['a']];
		hosts.forEach(({ state }, index: number) => {
			for (const [name, all] of Object.entries({ 'sa.key': same, 'sa.pub': same, ...files })) {
				const path = `/etc/kubernetes/pki/${name}`;
				state.stamps = [
					{ path, changedAt: index, mode: '600', keys: all[index] },
					...state.stamps.filter(each => each.path !== path),
				];
				const server = state.components.find(({ component }) => component === 'kube-apiserver');
				if (name === 'enc.yaml' && all[index]) {
					server.flags['encryption-provider-config'] = path;
					server.paths.push({ namedBy: 'encryption-provider-config', path, found: 'file' });
				}
			}
			change(state, index);
		});
		const verdict = verdictOf(check, { hosts });
		return verdict.kind === 'failed' ? verdict.findings.map(({ severity, message }) => `${severity} ${message}`) : [];
	}

	it('is the first cause for another service account key, with the line of its flag', () => {
		const [first] = explain(replay(recording, { settings: defaultSettings, only: [] }).report).causes;
		assert.match(first?.because ?? '', otherSigningKey.because);
		assert.equal(first?.location?.file, 'cp3:/etc/kubernetes/manifests/kube-apiserver.yaml');
	});

	it('is quiet for equal keys, during a rotation in the right order, and for a key that was not read', () => {
		assert.deepEqual(find({}), []);
		assert.deepEqual(
			find({
				'sa.key': [['b'], ['a'], ['a']],
				'sa.pub': [
					['b', 'a'],
					['a', 'b'],
					['a', 'b'],
				],
			}),
			[],
		);
		assert.deepEqual(find({ 'ca.crt': [['new', 'old'], ['old'], ['old']] }), []);
		assert.deepEqual(find({ 'enc.yaml': [['a', 'b'], ['a'], ['a']] }), []);
		assert.deepEqual(find({ 'enc.yaml': [['identity', 'a'], undefined, undefined] }), []);
		assert.deepEqual(find({ 'sa.key': [['a'], ['unknown'], ['a']] }), []);
	});

	it('names the node that differs from the others', () => {
		assert.match(
			find({ 'front-proxy-ca.crt': [['b'], ['a'], ['a']] }).join(),
			/^error cp1: the CA in \S+front-proxy-ca.crt on cp1 differs from that on cp2 and cp3\.$/,
		);
		assert.match(find({ 'etcd/ca.crt': [['a'], ['b'], ['a']] }).join(), /^error cp2: the CA in \S+etcd\/ca.crt/);
		assert.match(
			find({ 'enc.yaml': [['a'], ['b', 'a'], ['a']] }).join(),
			/^error cp2: .* other encryption keys than that on cp1 and cp3\.$/,
		);
		assert.match(find({ 'enc.yaml': [['a', 'identity'], undefined, ['a', 'identity']] }).join(), /^error cp2: /);
	});

	it('only warns of keys that the API server has not read yet', () => {
		const other = [['a'], ['a'], ['b']];
		const changeNow = (state, index) => index === 2 && (state.stamps[0].changedAt = state.now + 5000);
		assert.match(
			find({ 'sa.key': other, 'sa.pub': other }, changeNow).join(),
			/^warning cp3: .* started before the last change/,
		);
	});
});
