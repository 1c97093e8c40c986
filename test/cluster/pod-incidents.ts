import { onNode } from './lab-node.ts';

interface PodIncident {
	readonly name: string;
	readonly cause: string;
	readonly summary: RegExp;
	/** The output of the printed commands. */
	readonly shows: RegExp;
	make(): Promise<unknown>;
	byHand?(): Promise<unknown>;
}

export const kubectl = (args: string) =>
	onNode('cp3', `kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace=shop ${args}`);
const apply = (...items: object[]) =>
	kubectl(`apply -f - <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEND`);

const image = 'registry.k8s.io/pause:3.10.2';

function deployments(pod: object = {}) {
	const spec = { tolerations: [{ operator: 'Exists' }], containers: [{ name: 'app', image }], ...pod };
	return ['cart', 'web'].map(name => ({
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: { name },
		spec: { selector: { matchLabels: { name } }, template: { metadata: { labels: { name } }, spec } },
	}));
}

const limits = (memory: string) => ({
	apiVersion: 'v1',
	kind: 'LimitRange',
	metadata: { name: 'defaults' },
	spec: { limits: [{ type: 'Container', default: { memory } }] },
});

const nodes = ['cp1', 'cp2'] as const;
const withFolder = {
	volumes: [{ name: 'files', hostPath: { path: '/srv/shop', type: 'Directory' } }],
	containers: [{ name: 'app', image, volumeMounts: [{ name: 'files', mountPath: '/files' }] }],
};

export const podIncidents: readonly PodIncident[] = [
	{
		name: 'binding',
		cause: 'kubernetes/controller-idle',
		summary: /^Pods of 2 Deployments.* has lost its permissions.* The API server is up\./,
		shows: /replicaset-controller created[^]*annotated/,
		async make() {
			await kubectl('delete clusterrolebinding system:controller:replicaset-controller');
			await apply(...deployments());
		},
	},
	{
		name: 'unit',
		cause: 'kubernetes/pods-fail-alike',
		summary: /memory limit of 128m/,
		shows: /defaults[^]*128m/,
		make: () => apply(limits('128m'), ...deployments()),
		async byHand() {
			await apply(limits('128Mi'));
			await kubectl('delete pods --all');
		},
	},
	{
		name: 'folder',
		cause: 'kubernetes/pods-fail-alike',
		summary: /2 nodes report the same error.* \/srv\/shop is not a directory/,
		shows: /\/srv\/shop is not a directory/,
		make: () => apply(...nodes.flatMap((nodeName, index) => deployments({ nodeName, ...withFolder })[index] ?? [])),
		byHand: () => Promise.all(nodes.map(node => onNode(node, 'mkdir -p /srv/shop'))),
	},
];
