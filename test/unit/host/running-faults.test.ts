// Recordings of the kubeadm lab, with all three hosts. A test that changes one is a model.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { toJson } from '../../../src/report/json.ts';

describe('Reports of three nodes', () => {
	let recordings;
	before(() => {
		recordings = JSON.parse(brotliDecompressSync(readFileSync('test/recordings/lab/running.json.br')).toString());
	});

	function judge(name, change = _facts => {}) {
		const recording = JSON.parse(recordings[name]);
		change(recording.facts);
		const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
		return JSON.parse(toJson(report, '1'));
	}
	const listKubelets = ({ hosts }) =>
		hosts.flatMap(({ state }) => state.connections).filter(({ service }) => service === 'kubelet');
	const withKubelets = fields =>
		judge('no-serving-certificate', facts => listKubelets(facts).forEach(each => Object.assign(each, fields)));

	it('name the serving certificates that wait for approval, and have them checked first', () => {
		const { summary, causes } = judge('no-serving-certificate');
		assert.match(summary, /logs and exec fail .* because the kubelet has no serving certificate on cp1, cp2 and cp3/);
		assert.equal(causes.length, 1);
		assert.match(causes[0].action, /describe csr (csr-6tdpm csr-cb5jx csr-s9rz8).*certificate approve \1/s);
		const evidence = causes[0].evidence.join('\n');
		assert.match(evidence, /^http: TLS handshake error .*no serving certificate/m);
		assert.match(evidence, /cp1:\/var\/lib\/kubelet\/config\.yaml:51/);
		assert.equal(evidence.match(/Tested twice/g).length, 1);
	});

	it('never advise approving the request of another user', () => {
		const { causes } = judge('no-serving-certificate', ({ certificateSigningRequests }) =>
			certificateSigningRequests.objects.forEach(({ spec }) => (spec.username = 'system:node:other')),
		);
		assert.match(causes[0].action, /get csr/);
		assert.doesNotMatch(causes[0].action, /certificate approve/);
	});

	it('take an alert of TLS as proof that a kubelet listens whose host was not read', () => {
		const { summary } = judge('no-serving-certificate', facts => {
			listKubelets(facts).forEach(each => delete each.isListening);
			facts.hosts.length = 1;
		});
		assert.match(summary, /no serving certificate on cp2 and cp3/);
	});

	it('name a server that ends connections for an unknown reason', () => {
		const { summary, causes } = judge('kubelet-port', facts =>
			listKubelets(facts)
				.filter(({ target }) => target === 'cp3')
				.forEach(each => Object.assign(each, { outcome: 'closed', detail: 'Empty reply from server' })),
		);
		assert.match(summary, /accepts connections from cp1 and cp2 to cp3 at port 10250, but ends them/);
		assert.match(causes[0].action, /log of kubelet on cp3/);
	});

	it('do not blame a server for ending a connection without a certificate, or one that nothing needs', () => {
		assert.deepEqual(withKubelets({ certificate: undefined }).causes, []);
		assert.deepEqual(withKubelets({ isNeeded: false }).causes, []);
	});

	// On cp3, both controllers were ended twice with expired kubeconfigs, and once more with valid ones.
	it('have no cause if controllers work again after several restarts by hand', () => {
		const { summary, causes } = judge('restarted-after-renewal');
		assert.deepEqual(causes, [], summary);
		assert.match(summary, /restarted 3 times.* The cluster is up: /);
	});

	it('name controllers that the kubelet keeps restarting without a change of their files', () => {
		const { summary } = judge('restarted-after-renewal', ({ hosts }) =>
			hosts[2].state.kubeconfigs.forEach(each => (each.modifiedAt -= 3_600_000)),
		);
		assert.match(summary, /^kube-controller-manager on cp3 keeps crashing because .* credentials/);
	});

	it('do not list changes of the scheduler beside a firewall', () => {
		const { summary, causes } = judge('kubelet-port');
		assert.match(summary, /a firewall rejects connections/);
		assert.doesNotMatch(causes[0].evidence.join(), /kube-scheduler/);
	});

	it('have one cause for a node that was wiped, which removes its member before the join', () => {
		const { summary, causes } = judge('wiped');
		assert.match(summary, /cp3 cannot work as a node because it has lost its Kubernetes files/);
		assert.equal(causes.length, 1);
		assert.match(causes[0].action, /delete nothing.*member remove 211a83bff28b0a82.*kubeadm join/s);
	});

	it('remove no member of a wiped node without quorum', () => {
		const { causes } = judge('wiped', facts => {
			for (const reply of [...facts.statuses, ...facts.linearizableReads].filter(each => each.memberName === 'cp2')) {
				delete reply.answer;
				reply.silence = { stage: 'tcp', message: 'The TCP connection failed: connect ECONNREFUSED' };
			}
		});
		const { action } = causes.find(({ cause }) => cause === 'host/node-wiped');
		assert.doesNotMatch(action, /member remove|kubeadm join/);
	});

	it('do not take a node for wiped that has the data of etcd', () => {
		const { causes } = judge('wiped', ({ hosts }) => {
			hosts[2].state.etcdData = { path: '/var/lib/etcd', exists: true, walFiles: 1, databaseBytes: 20_480 };
		});
		assert.equal(causes[0].cause, 'host/file-missing');
	});

	it('name the database of containerd, and do not promise that containers stay', () => {
		const { summary, causes } = judge('runtime-database');
		assert.match(summary, /containerd crashes on its damaged metadata database/);
		assert.doesNotMatch(causes[0].action, /not affected/);
	});

	it('do not advise removing the member of a Node that was deleted', () => {
		const { causes } = judge('node-deleted');
		assert.equal(causes.length, 1);
		assert.doesNotMatch(causes[0].title, /no access/);
		assert.match(JSON.stringify(causes[0].explains), /etcd-member-without-node/);
	});
});
