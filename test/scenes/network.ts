import apiEndpointsDiffer from '../../src/kubernetes/checks/control-plane/api-endpoints-differ.ts';
import clusterDnsDown from '../../src/kubernetes/checks/network/cluster-dns-down.ts';
import gatewayNotProgrammed from '../../src/kubernetes/checks/network/gateway-not-programmed.ts';
import ingressBackendMissing from '../../src/kubernetes/checks/network/ingress-backend-missing.ts';
import kubeProxySkew from '../../src/kubernetes/checks/nodes/kube-proxy-skew.ts';
import loadBalancerPending from '../../src/kubernetes/checks/network/load-balancer-pending.ts';
import networkPolicyBlocksDns from '../../src/kubernetes/checks/network/network-policy-blocks-dns.ts';
import nodeAgentDown from '../../src/kubernetes/checks/nodes/node-agent-down.ts';
import sandboxCreationFails from '../../src/kubernetes/checks/workloads/sandbox-creation-fails.ts';
import servicePortMismatch from '../../src/kubernetes/checks/network/service-port-mismatch.ts';
import serviceWithoutEndpoints from '../../src/kubernetes/checks/network/service-without-endpoints.ts';
import type { Json, KubeObject } from '../../src/model/kubernetes.ts';
import {
	ago,
	kubeEventOf,
	namespacedOf,
	nodeOf,
	podOf,
	serviceOfName,
	sliceOf,
	type States,
	staticPodOf,
} from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

const labels = { app: 'web' };
const web = podOf('web', { meta: { labels }, container: { ports: [{ name: 'http', containerPort: 8080 }] } });
const service = serviceOfName('web', { selector: labels });

function balancer(minutes: number): KubeObject {
	return serviceOfName('front', { type: 'LoadBalancer' }, { creationTimestamp: ago(minutes) });
}

function ingressTo(name: string): KubeObject {
	return namespacedOf('networking.k8s.io/v1', 'Ingress', 'web', {
		spec: {
			tls: [{ hosts: ['web.example'], secretName: 'web-tls' }],
			rules: [
				{
					host: 'web.example',
					http: { paths: [{ path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: 443 } } } }] },
				},
			],
		},
	});
}

function gatewayWith(status: string): KubeObject {
	const at = (type: string, reason: string) => ({
		type,
		status,
		reason,
		message: 'because',
		lastTransitionTime: ago(9),
	});
	return namespacedOf('gateway.networking.k8s.io/v1', 'Gateway', 'front', {
		spec: { gatewayClassName: 'example' },
		status: {
			conditions: [at('Programmed', 'Why')],
			listeners: [{ name: 'https', conditions: [at('ResolvedRefs', 'InvalidCertificateRef')] }],
		},
	});
}

function routeWith(status: string): KubeObject {
	const resolved = {
		type: 'ResolvedRefs',
		status,
		reason: 'BackendNotFound',
		message: 'x',
		lastTransitionTime: ago(9),
	};
	return namespacedOf('gateway.networking.k8s.io/v1', 'HTTPRoute', 'web', {
		spec: { parentRefs: [{ name: 'front' }] },
		status: { parents: [{ parentRef: { name: 'front' }, conditions: [resolved] }] },
	});
}

const tls = namespacedOf('v1', 'Secret', 'web-tls');

function dnsOf(ready: number): KubeObject {
	const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'dns:1' }] } };
	return namespacedOf(
		'apps/v1',
		'Deployment',
		'coredns',
		{
			spec: { replicas: 2, selector: { matchLabels: labels }, template },
			status: { replicas: 2, readyReplicas: ready },
		},
		{ namespace: 'kube-system' },
	);
}

function proxyOf(image: string): KubeObject {
	const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image }] } };
	return namespacedOf(
		'apps/v1',
		'DaemonSet',
		'kube-proxy',
		{ spec: { selector: { matchLabels: labels }, template } },
		{ namespace: 'kube-system', uid: 'proxy-uid' },
	);
}

const proxy = proxyOf('registry.k8s.io/kube-proxy:v1.36.3');

function proxyPod(states: States): KubeObject {
	const owner = {
		apiVersion: 'apps/v1',
		kind: 'DaemonSet',
		name: 'kube-proxy',
		uid: proxy.metadata.uid,
		controller: true,
	};
	return podOf('kube-proxy-2g524', { namespace: 'kube-system', states, meta: { ownerReferences: [owner] } });
}

function policyOf(ports: readonly Json[]): KubeObject {
	return namespacedOf('networking.k8s.io/v1', 'NetworkPolicy', 'strict', {
		spec: { podSelector: {}, policyTypes: ['Egress'], egress: [{ ports }] },
	});
}

const server = staticPodOf('kube-apiserver', 'cp-1', { flags: { 'advertise-address': '10.0.0.1' } });

function kubernetesSlice(address: string): KubeObject {
	return namespacedOf(
		'discovery.k8s.io/v1',
		'EndpointSlice',
		'kubernetes',
		{ addressType: 'IPv4', endpoints: [{ addresses: [address], conditions: { ready: true } }], ports: [] },
		{ labels: { 'kubernetes.io/service-name': 'kubernetes' } },
	);
}

export const networkScenes: readonly Scene[] = [
	scene(
		serviceWithoutEndpoints,
		[{ services: [service, serviceOfName('headless')], endpointSlices: [sliceOf('web', true)], pods: [web] }],
		{
			name: 'its ready pod is no ready endpoint',
			given: { services: [service], pods: [web], endpointSlices: [sliceOf('web', false)] },
			findings: [{ severity: 'error', message: /has no ready endpoints/ }],
		},
		{
			name: 'no pod is selected',
			given: { services: [service] },
			findings: [{ severity: 'warning', message: /does not select any pods/ }],
		},
	),
	scene(
		servicePortMismatch,
		[
			{
				services: [serviceOfName('web', { selector: labels, ports: [{ port: 80, targetPort: 'http' }] })],
				pods: [web],
			},
		],
		{
			name: 'no pod has the named port',
			given: {
				services: [serviceOfName('web', { selector: labels, ports: [{ port: 80, targetPort: 'grpc' }] })],
				pods: [web],
			},
			findings: [
				{
					severity: 'warning',
					message: /targetPort is "grpc", but its pods have no port with/,
					anchor: 'Service/default/web spec.ports.0.targetPort',
				},
			],
		},
	),
	scene(
		gatewayNotProgrammed,
		[{ gateways: [gatewayWith('True')], httpRoutes: [routeWith('True')] }],
		{
			name: 'a Gateway and its listener fail',
			given: { gateways: [gatewayWith('False')], httpRoutes: [routeWith('True')] },
			findings: [
				{ severity: 'error', message: /Gateway\/default\/front.*Programmed is False: Why because/ },
				{
					severity: 'error',
					message: /Gateway\/default\/front, listener https.*ResolvedRefs is False: InvalidCertificateRef/,
				},
			],
		},
		{
			name: 'a route has no backend',
			given: { gateways: [gatewayWith('True')], httpRoutes: [routeWith('False')] },
			findings: [
				{
					severity: 'error',
					message: /HTTPRoute\/default\/web.*Gateway front.*ResolvedRefs is False: BackendNotFound/,
				},
			],
		},
	),
	scene(
		ingressBackendMissing,
		[{ ingresses: [ingressTo('web')], services: [service], secrets: [tls] }],
		{
			name: 'a Service is missing',
			given: { ingresses: [ingressTo('gone')], services: [service], secrets: [tls] },
			findings: [{ severity: 'error', message: /Service gone/ }],
		},
		{
			name: 'a Secret is missing',
			given: { ingresses: [ingressTo('web')], services: [service] },
			findings: [{ severity: 'error', message: /Secret web-tls/ }],
		},
	),
	scene(
		clusterDnsDown,
		[{ deployments: [dnsOf(2)] }],
		{
			name: 'one CoreDNS pod is left',
			given: { deployments: [dnsOf(1)] },
			findings: [{ severity: 'warning', message: /1 of 2 pods/ }],
		},
		{
			name: 'no CoreDNS pod is ready',
			given: { deployments: [dnsOf(0)] },
			findings: [{ severity: 'error', message: /coredns has 0 of 2 pods ready/ }],
		},
	),
	scene(nodeAgentDown, [{ daemonSets: [proxy], nodes: [nodeOf('w-1')], pods: [proxyPod({})] }], {
		name: 'kube-proxy is down on a node',
		given: { daemonSets: [proxy], nodes: [nodeOf('w-1')], pods: [proxyPod({ Ready: 'False' })] },
		findings: [{ severity: 'error', message: /kube-proxy is not ready on w-1/ }],
	}),
	scene(loadBalancerPending, [{ services: [balancer(1)] }], {
		name: 'no address is assigned',
		given: { services: [balancer(30)] },
		findings: [{ severity: 'warning', message: /address/ }],
	}),
	scene(networkPolicyBlocksDns, [{ networkPolicies: [policyOf([{ port: 53, protocol: 'UDP' }])], pods: [web] }], {
		name: 'a policy allows no DNS',
		given: { networkPolicies: [policyOf([{ port: 443, protocol: 'TCP' }])], pods: [web] },
		findings: [{ severity: 'warning', message: /1 pod\b/ }],
	}),
	scene(apiEndpointsDiffer, [{ pods: [server], endpointSlices: [kubernetesSlice('10.0.0.1')] }], {
		name: 'the endpoint has another address',
		given: { pods: [server], endpointSlices: [kubernetesSlice('10.0.0.7')] },
		findings: [
			{ severity: 'warning', message: /to 10\.0\.0\.7/ },
			{ severity: 'warning', message: /API server at 10\.0\.0\.1/ },
		],
	}),
	scene(
		sandboxCreationFails,
		[{ pods: [web], kubeEvents: [kubeEventOf('Pulled', web), kubeEventOf('FailedCreatePodSandBox', web)] }],
		{
			name: 'no addresses are left',
			given: {
				pods: [
					podOf(web.metadata.name, {
						phase: 'Pending',
						states: { Ready: 'False', PodReadyToStartContainers: 'False' },
					}),
				],
				kubeEvents: [kubeEventOf('FailedCreatePodSandBox', web, 'no addresses left', { count: 9 })],
			},
			findings: [{ severity: 'error', message: /9 times on w-1: no addresses/ }],
		},
	),
	scene(kubeProxySkew, [{ daemonSets: [proxy] }], {
		name: 'kube-proxy is too old',
		given: { daemonSets: [proxyOf('registry.k8s.io/kube-proxy:v1.30.0')] },
		findings: [{ severity: 'warning', message: /the API server/ }],
	}),
];
