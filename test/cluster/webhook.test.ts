import assert from 'node:assert/strict';
import { eventually } from '../cluster-api/lab.ts';
import { installQuorum, onNode } from './lab-node.ts';
import { reportFrom, type NodeReport } from './node-reports.ts';
import { cluster } from './shared-cluster.ts';

const kubectl = 'kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace=gated';

const configuration = {
	apiVersion: 'admissionregistration.k8s.io/v1',
	kind: 'ValidatingWebhookConfiguration',
	metadata: { name: 'policy' },
	webhooks: [
		{
			name: 'policy.example.com',
			admissionReviewVersions: ['v1'],
			sideEffects: 'None',
			namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'gated' } },
			clientConfig: { service: { namespace: 'gated', name: 'policy' } },
			rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
		},
	],
};

describe('An admission webhook whose application was removed (webhook)', function () {
	this.timeout(400_000);
	before(async () => {
		await cluster.start();
		await installQuorum('cp3');
	});
	after(() => onNode('cp3', `${kubectl} delete validatingwebhookconfiguration/policy namespace/gated`));

	it('is in the first line through the API server, on a node and over ssh, and the action lets pods be created', async () => {
		await onNode(
			'cp3',
			`${kubectl} create namespace gated
			echo '${JSON.stringify(configuration)}' | ${kubectl} create -f -
			until ${kubectl} run probe --image=none --dry-run=server 2>&1 | grep -q 'calling webhook'; do sleep 1; done
			${kubectl} create deployment web --image=registry.k8s.io/pause:3.10.2`,
		);
		const summary =
			/^Deployment gated\/web cannot create pods because the admission webhook policy.example.com fails.* The API server is up\./;
		const named = (report: () => Promise<NodeReport>) =>
			eventually(60, async () => {
				const found = await report();
				assert.match(found.summary, summary);
				return found;
			});
		await named(async () => JSON.parse((await cluster.diagnose('--kubeconfig', cluster.kubeconfig)).stdout));
		await named(() => reportFrom('ssh'));
		const { causes } = await named(() => reportFrom('node'));
		const steps = causes.flatMap(each => each.steps).filter(({ text }) => /let requests pass|retry/.test(text));
		await onNode('cp3', steps.flatMap(({ commands = [] }) => commands).join('\n'));
		await eventually(60, async () => assert.match(await onNode('cp3', `${kubectl} get pods`), /web-/));
	});
});
