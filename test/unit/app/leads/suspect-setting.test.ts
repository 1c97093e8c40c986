import assert from 'node:assert/strict';
import { readKubeadmBaseline } from '../../../../src/app/leads/sources/kubeadm-baseline.ts';
import { findComponent, judgeRecorded } from '../../../support/judged-drills.ts';

const hasSuspect = ({ evidence }) => evidence.some(sentence => sentence.startsWith('This difference'));

describe('A setting that differs', function () {
	this.timeout(60_000);

	for (const [name, place, step] of [
		['etcd-1-086/ssh', 'etcd-1:/etc/systemd/system/etcd.service:10', /^Set `LimitNOFILE` to `16384`/],
		['etcd-1-015/node', '/etc/systemd/system/etcd.service.d/limits.conf:2', /^Remove `LimitDATA`/],
		['etcd-1-053/ssh', 'etcd-1:/etc/systemd/system/etcd.service:13', /^Find out why --peer-cert-allowed-cn of etcd/],
		['kubeadm-1-000/ssh', 'cp-1:/etc/kubernetes/manifests/kube-apiserver.yaml:16', /--allow-privileged .* to true/],
	] as const) {
		it(`gives the cause of ${name} its line and its first step`, () => {
			const [{ location, steps }] = judgeRecorded(name).causes;
			assert.equal(`${location?.file}:${location?.line}`, place);
			assert.match(steps[0].text, step);
		});
	}

	it('is no suspect if the value of the other members turns TLS off', () => {
		const [cause] = judgeRecorded('etcd-3-021/ssh').causes;
		assert.deepEqual([cause.location.line, hasSuspect(cause)], [6, false]);
		assert.doesNotMatch(JSON.stringify(cause.steps), /http:/);
	});

	it('shows the plain URL in the member list beside an https URL without a certificate', () => {
		const peerUrls = ['http://10.78.0.11:2380'];
		const { causes } = judgeRecorded('etcd-3-021/ssh', facts => {
			facts.hosts[0].state.etcdData.members = [
				{ id: 'a1', name: 'etcd-1', peerUrls, clientUrls: [], isLearner: false },
			];
		});
		assert.ok(causes[0].evidence.some(line => line.includes(peerUrls[0])));
	});

	it('is no suspect if it cannot produce the error', () => {
		assert.equal(judgeRecorded('etcd-1-015/ssh').causes[0].certainty, 'likely');
		const { causes } = judgeRecorded('etcd-1-015/ssh', facts => {
			const file = findComponent(facts, 'etcd-3', 'etcd').state.files.find(({ path }) => path.endsWith('limits.conf'));
			file.text = file.text.replace('LimitDATA', 'Nice');
		});
		assert.deepEqual([hasSuspect(causes[0]), causes[0].certainty], [false, 'open']);
	});

	it('does not get the default of kubeadm if the cluster may always have had another value', () => {
		const name = 'kubeadm-1-000/kubeconfig';
		assert.ok(hasSuspect(judgeRecorded(name).causes[0]));
		assert.ok(!hasSuspect(judgeRecorded(name, facts => delete facts.kubeadmConfig).causes[0]));
	});

	it('never gets the address of another node', () => {
		for (const name of ['etcd-1-017/ssh', 'nodes/address']) {
			const { causes } = judgeRecorded(name);
			assert.equal(causes[0].cause, 'host/address-missing');
			assert.deepEqual(causes.filter(hasSuspect), []);
		}
	});
});

describe('What kubeadm would write', () => {
	it('is no baseline for a node that only looks like one of kubeadm', () => {
		const { facts } = judgeRecorded('nodes/healthy');
		const sheet = { node: 'cp3', component: 'kube-apiserver', kind: 'flags' };
		assert.ok(readKubeadmBaseline(facts, sheet));
		assert.equal(readKubeadmBaseline({ ...facts, etcdAccess: { distribution: 'openshift' } }, sheet), undefined);
	});
});
