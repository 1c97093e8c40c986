import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { apiCalls, etcdctlCommands, type ApiCall } from '../../../../src/kubernetes/client/calls.ts';
import { kubernetesResources } from '../../../../src/model/kubernetes-resources.ts';

const pods = kubernetesResources.pods;
const where = { namespace: 'kube-system', pod: 'etcd-cp-1', container: 'etcd' };
const query = { namespace: 'kube-system', limit: 500, labelSelector: 'a=b' };

const made: Readonly<Record<keyof typeof apiCalls, readonly ApiCall[]>> = {
	page: [apiCalls.page('/version'), apiCalls.page('/metrics')],
	health: [apiCalls.health('/readyz')],
	resources: [apiCalls.resources('cluster.x-k8s.io', 'v1beta2')],
	list: [apiCalls.list(pods, 'v1', query), apiCalls.list(kubernetesResources.secrets, 'v1', {})],
	table: [apiCalls.table(kubernetesResources.secrets, 'v1', query)],
	get: [apiCalls.get(pods, 'v1', 'kube-system', 'etcd-cp-1')],
	watch: [apiCalls.watch(pods, 'v1', query, 300)],
	log: [apiCalls.log('kube-system', 'etcd-cp-1', 'etcd', 100, true)],
	followLog: [
		apiCalls.followLog('kube-system', 'etcd-cp-1', 'etcd', { tailLines: '10' }),
		apiCalls.followLog('kube-system', 'etcd-cp-1', 'etcd', { sinceTime: '2026-12-01T10:00:00Z' }),
	],
	timedLog: [apiCalls.timedLog('kube-system', 'etcd-cp-1', 'etcd', 100, true)],
	kubeletLog: [apiCalls.kubeletLog('../cp-1', 100, true)],
	kubeletConfig: [apiCalls.kubeletConfig('cp-1')],
	kubeletStats: [apiCalls.kubeletStats('../cp-1')],
	review: [apiCalls.review({ verb: 'create', resource: 'pods', subresource: 'exec', namespace: 'kube-system' })],
	whoAmI: [apiCalls.whoAmI()],
	portForward: [apiCalls.portForward('kube-system', 'etcd-cp-1', 2381)],
	etcdctl: Object.keys(etcdctlCommands).map(command =>
		// The object has exactly the keys of the table.
		apiCalls.etcdctl(where, { timeoutSeconds: 5 }, command as keyof typeof etcdctlCommands),
	),
};

describe('The allow-list of API server requests', () => {
	const all = Object.values(made).flat();

	it('contains only GET requests and POST requests for reviews', () => {
		const posts = all.filter(({ verb }) => verb !== 'GET');
		assert.deepEqual(
			posts.map(({ path }) => path),
			['/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', '/apis/authentication.k8s.io/v1/selfsubjectreviews'],
		);
		assert.match(posts[0]?.body ?? '', /"kind":"SelfSubjectAccessReview"/);
		assert.match(posts[1]?.body ?? '', /"kind":"SelfSubjectReview"/);
	});

	it('limits access to nodes and pods to logs, kubelet state, port-forwards and read-only etcdctl commands', () => {
		const entering = all.filter(({ path }) => /\/(exec|attach|portforward|proxy|ephemeralcontainers)\b/.test(path));
		assert.deepEqual(entering, [
			...made.kubeletLog,
			...made.kubeletConfig,
			...made.kubeletStats,
			...made.portForward,
			...made.etcdctl,
		]);
		assert.equal(made.kubeletLog[0]?.path, '/api/v1/nodes/..%2Fcp-1/proxy/logs/?query=kubelet&tailLines=100&boot=-1');
		assert.equal(made.kubeletStats[0]?.path, '/api/v1/nodes/..%2Fcp-1/proxy/stats/summary');
		const commands = made.etcdctl.map(({ path }) =>
			new URLSearchParams(path.split('?')[1])
				.getAll('command')
				.filter(word => !word.startsWith('-'))
				.join(' '),
		);
		assert.deepEqual(commands, [
			'etcdctl endpoint status',
			'etcdctl endpoint health',
			'etcdctl endpoint hashkv',
			'etcdctl member list',
			'etcdctl alarm list',
			'etcdctl version',
		]);
	});

	it('escapes object names in paths', () => {
		const name = '../../secrets/x?watch=1#';
		for (const { path } of [
			apiCalls.get(pods, 'v1', name, name),
			apiCalls.portForward(name, name, 2381),
			apiCalls.log('a', name, name, 1, false),
			apiCalls.etcdctl({ namespace: name, pod: name, container: name }, { timeoutSeconds: 1 }, 'status'),
		]) {
			const url = new URL(path, 'https://api');
			assert.match(url.pathname, /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+(\/(log|exec|portforward))?$/, path);
			assert.equal(url.hash, '');
		}
		for (const none of ['', '.', '..']) {
			assert.throws(() => apiCalls.portForward('kube-system', none, 2381), /is not a valid object name/);
		}
	});

	it('is the only source of requests', () => {
		const unexpected = globSync('src/kubernetes/client/**/*.ts').filter(file =>
			/'\/apis?\/|`\/apis?\/|verb: '(POST|PUT|PATCH|DELETE)'/.test(readFileSync(file, 'utf8')),
		);
		assert.deepEqual(
			unexpected.map(file => file.replaceAll('\\', '/')),
			['src/kubernetes/client/calls.ts'],
		);
	});
});
