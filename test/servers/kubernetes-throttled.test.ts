import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { diagnose, quorum, verdictOf } from '../support/command-line.ts';
import { startKubeApiServer } from '../support/kube-apiserver.ts';
import { pause } from '../support/odd-api-server.ts';
import { grantOf } from '../support/quorum-kubernetes.ts';

describe('A real API server whose priority level for pods is full', function () {
	this.timeout(180_000);
	let server;
	const held = [];
	before(async () => void (server = await startKubeApiServer({ users: ['reader'] })));
	after(() => {
		held.forEach(each => each.destroy());
		return server?.close();
	});

	it('gets a diagnosis that names the throttling, and never says that there are no problems', async () => {
		const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';
		const limited = { nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: { type: 'Reject' } };
		const pods = { verbs: ['*'], apiGroups: [''], resources: ['pods'], clusterScope: true, namespaces: ['*'] };
		const rules = [{ subjects: [{ kind: 'User', user: { name: 'reader' } }], resourceRules: [pods] }];
		const schema = { priorityLevelConfiguration: { name: 'none' }, matchingPrecedence: 2, rules };
		await server.createAll([
			...grantOf('reader', [{ apiGroups: ['*'], resources: ['*'], verbs: ['get', 'list', 'create'] }]),
			{
				apiVersion,
				kind: 'PriorityLevelConfiguration',
				metadata: { name: 'none' },
				spec: { type: 'Limited', limited },
			},
			{ apiVersion, kind: 'FlowSchema', metadata: { name: 'none' }, spec: schema },
		]);
		const kubeconfig = server.kubeconfig({ user: 'reader' });
		const [, token] = /token: (.+)/.exec(readFileSync(kubeconfig, 'utf8'));
		const options = { ca: readFileSync(server.pki.ca.cert), headers: { authorization: `Bearer ${token}` } };
		const send = method => request(`${server.url}/api/v1/namespaces/default/pods`, { ...options, method });
		// An idle level admits one request, even without seats. A body that never ends keeps it busy.
		for (let status = 0; status !== 429;) {
			const endless = send('POST').on('error', () => endless.destroy());
			held.push(endless);
			endless.write('{');
			await pause(200);
			status = (await once(send('GET').end(), 'response'))[0].resume().statusCode;
		}
		const flags = ['--kubeconfig', kubeconfig, '--window', '0', '--timeout', '2s'];
		const { code, stdout, stderr } = await quorum(['diagnose', ...flags], { XDG_STATE_HOME: server.dir });
		assert.match(stderr, /throttles requests/);
		assert.match(stdout, /failed with HTTP 429/);
		assert.doesNotMatch(stdout, /No problems found/);
		assert.equal(code, 1);
		const { report } = await diagnose(['--kubeconfig', server.kubeconfig(), '--window', '0']);
		assert.equal(verdictOf(report, 'kubernetes/requests-throttled').verdict, 'passed');
	});
});
