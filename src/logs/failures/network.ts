import { byInstallation, unlessManaged, composed } from '../../procedures/remedy.ts';
import { proxySettings } from '../../procedures/node-remedies.ts';
import { aimedAt, isRemote, type CallMeaning, type FailureRow, type MeaningRow, type PullRule } from './failure.ts';

export const runtimeSilent: MeaningRow = {
	when: aimedAt('runtime'),
	isUnanswered: true,
	because: 'the container runtime is not responding to {0} at {4}',
};

const runtimeUnreachable: readonly MeaningRow[] = [
	runtimeSilent,
	{ when: aimedAt('runtime'), isUnanswered: true, because: 'the container runtime is not responding to {0}' },
];

const unreachable: readonly MeaningRow[] = [
	...runtimeUnreachable,
	{
		when: isRemote,
		isUnanswered: true,
		because: '{0} cannot reach {1}: {2}',
		remedy: 'Check the address, the route, the firewall and any proxy or load balancer in between.',
	},
];

/** A deadline also ends a request that the server has received. */
const tooSlow: MeaningRow = {
	when: place => isRemote(place) && !place.isConnecting && /deadline|Client\.Timeout|time allotted/.test(place.words),
	isUnanswered: true,
	because: '{0} gets no response from {1} in time: {2}',
	remedy: 'Check whether the server is overloaded, and whether this client can reach it.',
};

const interrupted: MeaningRow = {
	when: isRemote,
	isUnanswered: true,
	because: '{0} loses its connection to {1}: {2}',
	remedy: 'Check whether the server has restarted, whether it expects TLS, and any proxy or load balancer in between.',
};

const registryUnreachable: PullRule = {
	id: 'unreachable',
	fault: 'connection',
	pattern:
		/dial tcp \S+ (?:i\/o timeout|connect: connection timed out)|TLS handshake timeout|while waiting for connection/,
	because: 'the node cannot reach the registry {0}',
	remedy: unlessManaged(
		'Check that the registry runs, and the network path from the node. Behind a proxy, set HTTPS_PROXY in the systemd unit of the container runtime. Without access, use a mirror of the registry.',
		composed(
			'Check that the registry runs, and the network path from the node. Without access, use a mirror of the registry.',
			'Check HTTPS_PROXY and NO_PROXY of the container runtime.',
			proxySettings,
		),
	),
};

const callTimesOut: CallMeaning = {
	because: 'it does not respond in time',
	steps: [
		{
			remedy:
				'Check whether its server is overloaded, and whether a firewall or a NetworkPolicy blocks the connection from the control plane to its target port.',
		},
	],
};

export const proxy = {
	id: 'proxy',
	pattern:
		/proxyconnect tcp(?::(?: (?!\w+=)[^\s"]+){1,20})?|Proxy Authentication Required|connect to the server: (?:Forbidden|Service Unavailable|Bad Gateway)/,
	meanings: [
		{
			when: isRemote,
			detail: /^(?:proxyconnect tcp: (?:dial tcp: )?|connect to the server: )?(.*)/,
			because: '{0} connects to {1} through a proxy, which fails: {5}',
			remedy:
				'Check HTTPS_PROXY. Add the addresses of the nodes, the control plane endpoint, and the service and pod networks to NO_PROXY.',
		},
	],
	ofPull: {
		id: 'proxy',
		fault: 'node',
		// Go reports a refused CONNECT as the bare text of its status.
		pattern: /(?:Get|Head|Post) \S+: (?:Forbidden|Service Unavailable|Bad Gateway|Gateway Time-?out)/,
		because: 'the proxy of the container runtime fails for {0}',
		remedy: unlessManaged(
			'Check HTTPS_PROXY and NO_PROXY in the systemd unit of the container runtime.',
			composed('Check HTTPS_PROXY and NO_PROXY of the container runtime.', proxySettings),
		),
	},
} as const satisfies FailureRow;

export const unknownHost = {
	id: 'unknown-host',
	pattern: /no such host|lookup \S+ on \S+ |Temporary failure in name resolution|server misbehaving/,
	meanings: [
		{
			when: isRemote,
			layer: 'host',
			because: '{0} cannot resolve the name of {1}',
			remedy: byInstallation({
				usual: 'Check the name, the DNS servers in /etc/resolv.conf, and /etc/hosts on this host.',
				talos: 'Check the name, and the DNS servers in `talosctl --nodes=NODE get resolvers`.',
			}),
		},
	],
	ofPull: {
		id: 'unknown-host',
		fault: 'connection',
		because: 'the node cannot resolve the name of {0}',
		remedy: 'Check the name of the image, and the DNS servers of the node. Pulls do not use the DNS of the cluster.',
	},
} as const satisfies FailureRow;

export const noRoute = {
	id: 'no-route',
	pattern: /no route to host|network is unreachable|host is down|(?<=connect: )invalid argument/,
	meanings: unreachable,
	ofPull: registryUnreachable,
	ofCall: callTimesOut,
} as const satisfies FailureRow;

export const refused = {
	id: 'refused',
	pattern: /connection refused|actively refused it|The connection to the server \S+ was refused/,
	meanings: [
		runtimeSilent,
		{ when: isRemote, isUnanswered: true, because: '{0} cannot reach {1}: connection refused' },
	],
	ofPull: {
		id: 'refused',
		fault: 'connection',
		because: 'the registry {0} refuses connections',
		remedy: 'Check the port in the name of the image. Then start the registry, or the load balancer in front of it.',
	},
	ofCall: {
		because: 'it refuses the connection',
		steps: [
			{ remedy: 'Check that its server runs, and listens on the port that is called: targetPort, for a Service.' },
		],
	},
} as const satisfies FailureRow;

export const timeout = {
	id: 'timeout',
	pattern:
		/i\/o timeout|TLS handshake timeout|(?:connection|operation) timed out|Client\.Timeout exceeded|context deadline exceeded|request canceled while waiting|unable to return a response in the time allotted/,
	meanings: [...runtimeUnreachable, tooSlow, ...unreachable],
	ofPull: {
		id: 'timeout',
		fault: 'connection',
		pattern: /context canceled|no progress/,
		because: 'the pull from {0} does not finish in time',
		remedy:
			'Check the load of the registry and the network path from the node. For a large image, raise the time limit of the container runtime for pulls.',
	},
	ofCall: callTimesOut,
} as const satisfies FailureRow;

export const notReady = {
	id: 'not-ready',
	pattern: /failed to get apiserver \/healthz status|apiserver not ready/,
	meanings: [
		{ when: aimedAt('api-server'), isUnanswered: true, because: '{0} is waiting for {1}, which is not ready' },
	],
} as const satisfies FailureRow;

export const closed = {
	id: 'closed',
	pattern: /connection reset by peer|: (?:unexpected )?EOF\b|client connection lost/,
	meanings: [...runtimeUnreachable, interrupted],
	ofPull: registryUnreachable,
} as const satisfies FailureRow;
