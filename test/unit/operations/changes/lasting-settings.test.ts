import assert from 'node:assert/strict';
import { findLastingChange } from '../../../../src/operations/changes/lasting-settings.ts';
import { lintEdit } from '../../../../src/operations/changes/lint-edit.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';

// The hosts are recorded, and their edits are modelled. `test/servers/review-edits.test.ts` edits real ones.
describe('An edit on a kubeadm node', () => {
	const { facts, report } = judgeRecorded('kubeadm-1-009/ssh');
	const api = 'kube-apiserver';
	const pki = '/etc/kubernetes/pki';

	/** `prepare` changes the host before the edit. */
	function edit(change, prepare = _host => undefined, text = '') {
		const machine = structuredClone(facts.hosts.find(({ name }) => name === 'cp-1'));
		prepare(machine.state);
		const after = structuredClone(machine.state);
		change(after);
		const host = { machine, edits: [{ path: '', before: text, after: '' }], before: machine.state, after };
		const run = { collected: { facts: { ...facts, hosts: [machine] } }, report };
		return { refusal: findLastingChange(host, run) };
	}
	const find = (state, name) => state.components.find(({ component }) => component === name);
	const set =
		(name, flag, value, found = 'file') =>
		state => {
			const one = find(state, name);
			one.flags = { ...one.flags, [flag]: value };
			one.paths = [...one.paths.filter(({ namedBy }) => namedBy !== flag), { namedBy: flag, path: value, found }];
		};
	const broken = (name, change) => state => {
		change(state);
		delete find(state, name).process;
	};

	for (const [name, flag, value] of [
		[api, 'etcd-prefix', '/other'],
		[api, 'encryption-provider-config', '/etc/kubernetes/encryption.yaml'],
		[api, 'service-cluster-ip-range', '10.200.0.0/16'],
		[api, 'service-cluster-ip-range', '10.96.0.0/24'],
		[api, 'service-account-signing-key-file', `${pki}/new.key`],
		['kube-controller-manager', 'cluster-signing-cert-file', `${pki}/front-proxy-ca.crt`],
		['etcd', 'wal-dir', '/var/lib/etcd/wal'],
		['etcd', 'force-new-cluster', 'true'],
	]) {
		it(`is refused for --${flag}=${value}`, () => {
			assert.match(edit(set(name, flag, value)).refusal ?? '', new RegExp(flag));
		});
	}

	it('is refused for another version, but not for another registry', () => {
		const image = rewrite => state => void (find(state, api).image = rewrite(find(state, api).image));
		assert.match(edit(image(old => old.replace(/:v.*/, ':v1.99.0'))).refusal ?? '', /version of kube-apiserver/);
		assert.equal(edit(image(old => `mirror.example.com/${old}`)).refusal, undefined);
	});

	it('is allowed for other flags, and for the default prefix', () => {
		assert.equal(edit(set(api, 'max-requests-inflight', '800')).refusal, undefined);
		assert.equal(edit(set(api, 'etcd-prefix', '/registry')).refusal, undefined);
	});

	it('may correct the path of a key that does not exist', () => {
		const flag = 'service-account-key-file';
		const before = broken(api, set(api, flag, `${pki}/sa.pbu`, 'nothing'));
		assert.equal(edit(set(api, flag, `${pki}/sa.pub`), before).refusal, undefined);
	});

	it('may go back to the service range in the certificate of the API server', () => {
		const flag = 'service-cluster-ip-range';
		const range = find(facts.hosts[0].state, api).flags[flag];
		const before = broken(api, set(api, flag, '10.200.0.0/16'));
		assert.equal(edit(set(api, flag, range), before).refusal, undefined);
		assert.match(edit(set(api, flag, '10.201.0.0/16'), before).refusal ?? '', /Services/);
	});

	it('may correct the name of the flag for encryption, but not add that flag, while the API server is down', () => {
		const change = set(api, 'encryption-provider-config', '/etc/e.yaml');
		const down = broken(api, () => undefined);
		assert.equal(edit(change, down, '    - --encryption-provider-cnofig=/etc/e.yaml').refusal, undefined);
		assert.match(edit(change, down, '    # - --encryption-provider-config=/etc/e.yaml').refusal ?? '', /new keys/);
	});

	it('is refused for a new error that stops a program which works, with its line', () => {
		const machine = facts.hosts.find(({ name }) => name === 'cp-1');
		const { path, text } = machine.state.files.find(each => each.path.endsWith('/kube-scheduler.yaml'));
		const lint = after => lintEdit({ path, before: text, after }, machine, { collected: { facts }, report });
		assert.throws(() => lint(text.replace('--leader-elect', '--leader-elekt')), /scheduler\.yaml:\d+: .*leader-elekt/);
		assert.deepEqual(lint(text.replace('--leader-elect=true', '--leader-elect=false')).added, []);
	});
});
