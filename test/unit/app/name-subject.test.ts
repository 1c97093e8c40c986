import assert from 'node:assert/strict';
import { nameSubject } from '../../../src/app/name-subject.ts';
import signingRequestPending from '../../../src/kubernetes/checks/certificates/signing-request-pending.ts';
import nodeCordoned from '../../../src/kubernetes/checks/nodes/node-cordoned.ts';
import podNotHealthy from '../../../src/kubernetes/checks/workloads/pod-not-healthy.ts';
import rolloutStuck from '../../../src/kubernetes/checks/workloads/rollout-stuck.ts';
import { inspectTexts } from '../../support/case-texts.ts';

function findCommand({ remedy }, kindName, name, namespace?, pods?) {
	const subject = { kind: 'object', kindName, name, namespace };
	return nameSubject(remedy, { subject, pods }, { flags: ['--context=prod'] }).split('`')[1];
}

describe('The command in a remedy', () => {
	it('names its object, in the context of the diagnosis', () => {
		assert.deepEqual(
			[
				findCommand(nodeCordoned, 'Node', 'w-1'),
				findCommand(signingRequestPending, 'CertificateSigningRequest', 'csr-x'),
				findCommand(podNotHealthy, 'Deployment', 'web', 'shop', ['web-1']),
				findCommand(rolloutStuck, 'Deployment', 'web', 'shop'),
			],
			[
				'kubectl --context=prod uncordon w-1',
				'kubectl --context=prod certificate approve csr-x',
				'kubectl --context=prod --namespace=shop describe pod web-1',
				'kubectl --context=prod --namespace=shop rollout undo deployment web',
			],
		);
	});

	it('names the host that has the kubeconfig', () => {
		const subject = { kind: 'object', kindName: 'Node', name: 'w-1' };
		assert.match(
			nameSubject(nodeCordoned.remedy, { subject }, { flags: ['--kubeconfig=admin.conf'], host: 'cp-1' }),
			/^On cp-1: /,
		);
	});

	it('is not ready to change a cluster that it cannot name', () => {
		const finding = {
			subject: { kind: 'object', kindName: 'Deployment', name: 'web', namespace: 'shop' },
			pods: ['web-1'],
		};
		assert.equal(nameSubject(rolloutStuck.remedy, finding), rolloutStuck.remedy);
		assert.match(nameSubject(podNotHealthy.remedy, finding), /describe pod web-1/);
	});

	it('keeps its placeholder for another kind, an unknown namespace or an odd name', () => {
		assert.match(findCommand(rolloutStuck, 'ReplicaSet', 'web', 'shop'), /KIND/);
		assert.match(findCommand(rolloutStuck, 'Deployment', 'web'), /KIND/);
		assert.match(findCommand(nodeCordoned, 'Node', '--all'), /NODE/);
	});

	it('names a member to defragment, but none to replace', () => {
		const finding = { subject: { kind: 'member', name: 'cp-1' } };
		assert.equal(
			nameSubject('`quorum member replace NAME`, `quorum defrag NAME`', finding),
			'`quorum member replace NAME`, `quorum defrag cp-1`',
		);
	});
});

describe('The step for a server that does not respond', () => {
	for (const [address, host] of [
		['10.0.0.7:2379', '10.0.0.7'],
		['127.0.0.1:2379', 'HOST'],
		['10.96.0.1:6443', 'HOST'],
	]) {
		it(`diagnoses ${host} for ${address}`, async () => {
			const { report } = await inspectTexts({ 'a.txt': [`Error: dial tcp ${address}: connect: connection refused`] });
			assert.equal(/--ssh ([^`]+)/.exec(report.causes[0].action)?.[1], host);
		});
	}
});
