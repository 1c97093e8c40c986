// The API server is real. The kubelets are doubles.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { diagnose } from '../support/command-line.ts';
import { startKubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet } from '../support/kubelet-double.ts';
import { makePki } from '../support/pki.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir } from '../support/temp-dir.ts';

function createLease(name) {
	return {
		apiVersion: 'coordination.k8s.io/v1',
		kind: 'Lease',
		metadata: { name, namespace: 'kube-node-lease' },
		spec: { holderIdentity: name, renewTime: new Date().toISOString().replace('Z', '000Z') },
	};
}

describe('Kubelets that renew their leases @release', function () {
	this.timeout(180_000);
	const started = [];
	after(() => Promise.all(started.map(each => each.close())));

	it('are named if they serve no logs, and their refusal is no missing permission of the user', async () => {
		const server = await startKubeApiServer();
		const healthy = await startKubelet(server.pki);
		const refusing = Object.assign(await startKubelet(server.pki), { refusing: true });
		const distrusting = Object.assign(await startKubelet(server.pki), { distrusting: true });
		const foreign = await startKubelet(await makePki(makeTempDir('pki')));
		const hanging = createServer(socket => socket.on('error', () => socket.destroy()).resume()).listen(0, '127.0.0.1');
		started.push(server, healthy, refusing, distrusting, foreign, hanging);
		await once(hanging, 'listening');
		healthy.logs.write('kube-apiserver-healthy/kube-apiserver', 'Serving securely');
		for (const [name, { port }] of Object.entries({
			healthy,
			refusing,
			distrusting,
			foreign,
			hanging: hanging.address(),
		})) {
			const [node, , pod] = controlPlaneOf(name, { kubeletPort: port });
			// Only three logs of each program are read.
			if (name === 'healthy' || name === 'distrusting') pod.metadata.labels.component = 'kube-scheduler';
			await server.createAll([node, pod, createLease(name)]);
		}
		const { report } = await diagnose(['--kubeconfig', server.kubeconfig(), '--window', '0']);
		const { findings } = report.verdicts.find(({ check }) => check === 'kubernetes/kubelet-serves-no-logs');
		const found = findings.map(({ subject, severity, message }) => [
			subject.name,
			severity,
			/x509|401|Forbidden|timed out/.exec(message)?.[0],
		]);
		assert.deepEqual(found.sort(), [
			['distrusting', 'error', '401'],
			['foreign', 'error', 'x509'],
			['hanging', 'warning', 'timed out'],
			['refusing', 'error', 'Forbidden'],
		]);
	});
});
