import type { NodeFault } from './node-fault-recipes.ts';

/** A fault of all nodes, which is made while they run. `byHand` runs on the host of each manual step. */
export interface WorkFault extends NodeFault {
	/** What the first line says about the cluster. */
	readonly effect: RegExp;
	/** The reason that only a kubeconfig shows, if it is not `because`. */
	readonly becauseInApi?: RegExp;
}

const manifests = '/etc/kubernetes/manifests';
const controllers = 'kube-scheduler kube-controller-manager';

/** Faults of components that run, and pass their health checks at least for a while. */
export const workFaults: readonly WorkFault[] = [
	// Reports after a renewal by hand: kubeadm only prints that the pods must be restarted.
	{
		name: 'not-restarted',
		title: 'kubeconfigs that were renewed without a restart',
		because: /started before .*scheduler\.conf.* changed/,
		becauseInApi: /does not accept the credentials of kube-scheduler/,
		effect: /New pods are not scheduled/,
		isOnAllNodes: true,
		isLive: true,
		make: `expire_kubeconfig scheduler.conf; recreate_pod kube-scheduler
			within 60 'pgrep -x kube-scheduler && logged kube-scheduler Unauthorized'; sleep 5; kubeadm certs renew scheduler.conf`,
		until: 'sleep 40',
	},
	// Reports of clusters that were set up in a shell with a proxy: kubeadm copies its variables into the manifests.
	{
		name: 'proxy',
		title: 'a proxy for the scheduler and the controller manager',
		because: /through a proxy/,
		effect: /New pods are not scheduled and failed pods are not replaced/,
		at: [`${manifests}/kube-controller-manager.yaml`, 'HTTPS_PROXY'],
		isOnAllNodes: true,
		isLive: true,
		make: `for pod in ${controllers}; do
			sed -i 's|^    image: .*|&\\n    env:\\n    - {name: HTTPS_PROXY, value: "http://127.0.0.1:3128"}\\n    - {name: NO_PROXY, value: localhost}|' manifests/$pod.yaml
		done`,
		until: 'logged kube-scheduler proxyconnect && sleep 45',
		byHand: `for pod in ${controllers}; do from_backup manifests/$pod.yaml; done`,
	},
	// Reports after the pod network was changed. Each controller manager is healthy until it gets the lease.
	{
		name: 'cluster-cidr',
		title: 'a range for pods that does not contain those of the nodes',
		because: /--cluster-cidr/,
		effect: /pods are not replaced/,
		at: [`${manifests}/kube-controller-manager.yaml`, 'cluster-cidr'],
		isOnAllNodes: true,
		isLive: true,
		make: `k patch node $HOSTNAME -p "{\\"spec\\":{\\"podCIDR\\":\\"10.244.\${HOSTNAME#cp}.0/24\\"}}"
			add_flag kube-controller-manager --allocate-node-cidrs=true; add_flag kube-controller-manager --cluster-cidr=10.32.0.0/16`,
		// Not each instance gets the lease.
		until: 'sleep 70',
		byHand: 'from_backup manifests/kube-controller-manager.yaml',
	},
	// Reports after a cluster was hardened according to a benchmark.
	{
		name: 'anonymous-auth',
		title: 'API servers that reject the probes of the kubelet',
		because: /anonymous-auth/,
		effect: /No API server is ready/,
		at: [`${manifests}/kube-apiserver.yaml`, 'anonymous-auth'],
		isOnAllNodes: true,
		isLive: true,
		make: 'add_flag kube-apiserver --anonymous-auth=false',
		until: 'curl -sk https://127.0.0.1:6443/livez | grep 401 && k get --raw /readyz && sleep 30',
		byHand: 'from_backup $API',
	},
];
