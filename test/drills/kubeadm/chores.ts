import { listHostChores, type Chore } from '../chores.ts';
import type { Random } from '../random.ts';
import type { Cluster } from './cluster.ts';
import { deployments, describeDeployment, describeService, serve, shop } from './shop.ts';

const blog = '/api/v1/namespaces/blog';
const inBlog = (group: string, resource: string) => `/apis/${group}/v1/namespaces/blog/${resource}`;
const blogDeployments = inBlog('apps', 'deployments');

export function listChores({ request, hosts, controlPlanes }: Cluster, random: Random): Chore[] {
	const create = (name: string, path: string, body: object): Chore => ({ name, run: () => request(path, { body }) });
	const patch = (name: string, path: string, body: object): Chore => ({
		name,
		run: () => request(path, { method: 'PATCH', body }),
	});
	const named = (name: string, rest = {}) => ({ metadata: { name }, ...rest });
	const restart = { spec: { template: { metadata: { annotations: { release: '2' } } } } };
	const readers = {
		roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
		subjects: [{ kind: 'Group', name: 'authors' }],
	};
	const limit = { resources: { limits: { memory: '64Mi' } } };
	const controlPlane = random.pick(controlPlanes);
	const anyTime = [
		create('another namespace', '/api/v1/namespaces', named('sandbox')),
		patch('a changed ConfigMap', `${blog}/configmaps/theme`, { data: { color: 'green' } }),
		patch('scaling', `${blogDeployments}/posts`, { spec: { replicas: 2 } }),
		create('a new Secret', `${shop}/secrets`, named('newsletter', { stringData: { key: 'of-the-lab' } })),
		create('a new binding', inBlog('rbac.authorization.k8s.io', 'rolebindings'), named('authors', readers)),
		create('a new quota', `${blog}/resourcequotas`, named('pods', { spec: { hard: { pods: '20' } } })),
		patch('a label of a node', `/api/v1/nodes/${random.pick(hosts).name}`, { metadata: { labels: { shift: 'day' } } }),
		{ name: 'a longer backlog', run: () => controlPlane.run('echo 8192 >/proc/sys/net/core/somaxconn') },
		{ name: 'a deleted ConfigMap', run: () => request(`${blog}/configmaps/drafts`, { method: 'DELETE' }) },
	];
	return [
		create('a new namespace', '/api/v1/namespaces', named('blog')),
		create('a new ConfigMap', `${blog}/configmaps`, named('theme', { data: { color: 'blue' } })),
		create('a ConfigMap for a while', `${blog}/configmaps`, named('drafts')),
		create('a new Deployment', blogDeployments, describeDeployment('posts', `${serve} -f`)),
		create('a new Service', `${blog}/services`, describeService('posts')),
		patch('a rollout', `${blogDeployments}/posts`, describeDeployment('posts', `${serve} -f`, { container: limit })),
		patch('a new release of the cart', `${deployments}/cart`, restart),
		{
			name: `a renewed certificate on ${controlPlane.name}`,
			run: () => controlPlane.run('kubeadm certs renew front-proxy-client'),
		},
		...anyTime.map(chore => ({ ...chore, mayFollowFault: true })),
		...listHostChores(hosts, random),
	];
}
