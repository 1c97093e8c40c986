import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { PermissionError } from '../../src/model/permission.ts';
import { executeStep } from '../../src/operations/run/execute-step.ts';
import { servingExecutor } from '../../src/operations/run/kubernetes/serving-executor.ts';
import { addApprovals } from '../../src/operations/run/rollout/serving-steps.ts';
import { startKubeApiServer } from '../support/kube-apiserver.ts';
import { yesHost } from '../support/plans.ts';
import { freePort } from '../support/ports.ts';

const requests = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

// No kubelet runs, so each step ends without a certificate. `test/drills/kubeadm/kubespray.test.ts` has real ones.
describe("The approval of a kubelet's serving certificate, with a real API server", function () {
	this.timeout(120_000);
	let server, kubectl, key, port;
	let count = 0;

	before(async () => {
		server = await startKubeApiServer({ users: ['guest'] });
		kubectl = (await ensureKubernetes('kubectl')).file;
		port = await freePort();
		key = join(server.dir, 'kubelet.key');
		execFileSync('openssl', ['ecparam', '-genkey', '-name', 'prime256v1', '-out', key]);
		const apiGroup = 'rbac.authorization.k8s.io';
		for (const role of ['system:node-bootstrapper', 'system:aggregate-to-view']) {
			await server.request('POST', `/apis/${apiGroup}/v1/clusterrolebindings`, {
				metadata: { name: `all-${role}` },
				roleRef: { apiGroup, kind: 'ClusterRole', name: role },
				subjects: [{ apiGroup, kind: 'Group', name: 'system:authenticated' }],
			});
		}
	});
	after(() => server?.close());

	async function addNode(): Promise<string> {
		const name = `w-${++count}`;
		const status = {
			addresses: [
				{ type: 'InternalIP', address: '127.0.0.1' },
				{ type: 'InternalIP', address: '::1' },
			],
			daemonEndpoints: { kubeletEndpoint: { Port: port } },
		};
		await server.request('POST', '/api/v1/nodes', { metadata: { name }, status });
		return name;
	}

	function ask(node: string, name: string, more = {}): void {
		const {
			user = node,
			group = 'system:nodes',
			subject = node,
			names = 'IP:127.0.0.1,IP:::1',
			usages = [],
			extension,
		} = more;
		const pem = execFileSync('openssl', [
			...['req', '-new', '-key', key, '-subj', `/O=system:nodes/CN=system:node:${subject}`],
			...[`subjectAltName=${names}`, ...(extension ? [extension] : [])].flatMap(each => ['-addext', each]),
		]);
		const request = {
			apiVersion: 'certificates.k8s.io/v1',
			kind: 'CertificateSigningRequest',
			metadata: { name: `${node}-${name}` },
			spec: {
				signerName: 'kubernetes.io/kubelet-serving',
				usages: ['digital signature', 'server auth', ...usages],
				request: pem.toString('base64'),
			},
		};
		const identity = [`--kubeconfig=${server.kubeconfig()}`, `--as=system:node:${user}`, `--as-group=${group}`];
		execFileSync(kubectl, [...identity, 'create', '--validate=false', '-f', '-'], { input: JSON.stringify(request) });
	}

	async function plan(node: string, { addresses = ['127.0.0.1', '::1'], user = 'admin' } = {}) {
		const machine = { name: node, state: { nodeName: node, hostname: node, addresses } };
		const trials = ['other', node].map(name => ({ steps: [{ action: { kind: 'node', work: { name } } }], keep: [] }));
		const context = {
			target: { through: { file: server.kubeconfig({ user }) } },
			run: { collected: { facts: {} } },
			signal: AbortSignal.timeout(60_000),
		};
		const files = [{ machine, changes: [{ key: 'serverTLSBootstrap', to: { value: true } }] }];
		const prepared = await addApprovals({ trials, hosts: [], notes: [] }, files, context);
		assert.deepEqual(
			prepared.trials.map(({ steps }) => steps.length),
			[1, 2],
		);
		return { ...prepared, step: prepared.trials[1].steps[1] };
	}

	/** Cancels the step when it begins to wait. `approved` has the requests about its node. */
	async function runStep(step) {
		const executors = { 'serving-certificate': servingExecutor([], {}) };
		const stop = new AbortController();
		const host = yesHost({ signal: stop.signal });
		const end = await executeStep(step, 'open', executors, host, () => stop.abort());
		const { items } = JSON.parse((await server.request('GET', requests)).body);
		const approved = items
			.filter(({ status }) => status.conditions?.some(({ type }) => type === 'Approved'))
			.map(({ metadata }) => metadata.name)
			.filter(name => name.startsWith(`${step.action.node}-`));
		return { ...end, approved };
	}

	it("approves the node's new request and no other, and fails while the kubelet does not respond", async () => {
		const node = await addNode();
		ask(node, 'old');
		const { step, warnings } = await plan(node);
		assert.deepEqual([step.action.names, warnings], [['127.0.0.1', '::1'], []]);
		assert.deepEqual((await runStep(step)).approved, []);
		ask(node, 'own');
		ask(node, 'second-node', { user: 'neighbor' });
		const { outcome, approved } = await runStep(step);
		assert.deepEqual([outcome, approved], ['failed', [`${node}-own`]]);
	});

	for (const [title, more, reason] of [
		['another name', { names: 'IP:127.0.0.1,DNS:kubernetes.default' }, /kubernetes\.default/],
		['another address', { names: 'IP:192.0.2.7' }, /192\.0\.2\.7/],
		['an email address', { names: 'IP:127.0.0.1,email:a@shop.test' }, /a@shop\.test/],
		['the subject of another node', { subject: 'neighbor' }, /system:node:neighbor/],
		['the usage of a client', { usages: ['client auth'] }, /client auth/],
		['a requester outside of the group', { group: 'visitors' }, /system:nodes/],
		['the constraints of a CA', { extension: 'basicConstraints=CA:TRUE' }, /extensions/],
	]) {
		it(`does not approve a request with ${title}`, async () => {
			const node = await addNode();
			const { step } = await plan(node);
			ask(node, 'wrong', more);
			const { outcome, reported, approved } = await runStep(step);
			assert.deepEqual([outcome, approved], ['failed', []]);
			assert.match(reported, reason);
		});
	}

	it('needs an answer for an address that the host does not have', async () => {
		const { warnings, lowersSecurity } = await plan(await addNode(), { addresses: ['::1'] });
		assert.match(warnings.join(), /127\.0\.0\.1/);
		assert.equal(lowersSecurity, true);
	});

	it('is refused before any change without the permission', async () => {
		await assert.rejects(plan(await addNode(), { user: 'guest' }), PermissionError);
	});
});
