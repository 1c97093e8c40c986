import { t } from '../../base/localize.ts';
import { adviseOnSandbox, type PullReason } from '../../logs/pull-reasons.ts';
import { kubectl, manual, onHost, type Call, type ManualStep } from '../../model/action.ts';
import { textOf } from '../../model/kubernetes.ts';
import { imageAnchor, type FailedPull } from '../analysis/workloads/failed-pulls.ts';
import { keyOf, lookUp, namedOf, topWorkload, type Lists, type Named } from '../analysis/lookup.ts';
import { isMirror, nodeNameOf } from '../analysis/pods.ts';
import { renderRemedy } from '../../procedures/remedy.ts';
import type { Installation } from '../../procedures/installation.ts';

/** Pulls that fail for one reason at one registry. */
export interface PullGroup {
	readonly pulls: readonly [FailedPull, ...FailedPull[]];
	readonly registry: string;
	readonly reason: PullReason | undefined;
	/** The pull secrets that the pods name, if the registry denies access. */
	readonly secrets: readonly Named[];
	/** None of `secrets` exists. */
	readonly lacksSecrets: boolean;
}

/** The pods of these kinds follow a change of the template. */
const rolledOut = /^(?:Deployment|DaemonSet|StatefulSet)$/;
const newSecret = 'registry-login';

export function pullSteps(group: PullGroup, lists: Lists, at: Installation): ManualStep[] {
	const { reason, pulls } = group;
	const retry = manual(t('Wait for the kubelet to retry, which takes at most 5 minutes.'));
	const remedy = reason
		? renderRemedy(reason.rule.remedy, at, reason.server)
		: t('Read the end of the message. The container runtime log on the node has more.');
	if (!pulls[0].container) {
		return [
			...(reason?.rule.id === 'unknown-authority' ? trustSteps(group, lists, at) : []),
			manual(
				renderRemedy(
					adviseOnSandbox(reason?.rule, () => remedy),
					at,
				),
			),
		];
	}
	if (reason?.rule.fault === 'image') {
		return [manual(remedy), ...imageSteps(group, lists)];
	}
	if (reason?.rule.fault === 'login' && !isMirror(pulls[0].pod)) {
		return [...loginSteps(group, lists), retry];
	}
	return [...(reason?.rule.id === 'unknown-authority' ? trustSteps(group, lists, at) : [manual(remedy)]), retry];
}

/** One variable can replace only one image. */
function imageSteps({ pulls }: PullGroup, lists: Lists): ManualStep[] {
	if (isMirror(pulls[0].pod)) {
		return [manual(t('The image is set in the manifest of the static pod, on its node.'))];
	}
	const calls = new Map<string, Call>();
	const isOneImage = pulls.every(({ image }) => image === pulls[0].image);
	let hasStatefulSet = false;
	for (const pull of isOneImage ? pulls : []) {
		const { kind, namespace, name } = topWorkload(lists, namedOf(pull.pod));
		const image = { before: `${pull.container?.name}=`, variable: 'IMAGE' };
		if ((kind === 'Pod' || rolledOut.test(kind)) && imageAnchor(pull, lists)) {
			const call = kubectl(`--namespace=${namespace}`, 'set', 'image', `${kind.toLowerCase()}/${name}`, image);
			calls.set(JSON.stringify(call), call);
			hasStatefulSet ||= kind === 'StatefulSet';
		}
	}
	if (calls.size === 0) {
		return [];
	}
	const text = t('To use another image, set IMAGE to its name. Also change it in the source of the manifest.');
	return [manual(text, { calls: [...calls.values()] }), ...(hasStatefulSet ? [replaceWaiting()] : [])];
}

function replaceWaiting(): ManualStep {
	return manual(t('If a pod of a StatefulSet still waits after that, delete this pod, so that it is created again.'));
}

function loginSteps(group: PullGroup, lists: Lists): ManualStep[] {
	const { registry, reason, secrets, lacksSecrets, pulls } = group;
	const create = ({ namespace, name }: Named): Call =>
		kubectl(
			`--namespace=${namespace}`,
			...['create', 'secret', 'docker-registry', name, `--docker-server=${registry}`],
			{ before: '--docker-username=', variable: 'REGISTRY_USER' },
			{ before: '--docker-password=', variable: 'REGISTRY_PASSWORD' },
		);
	const text = t(
		'Set REGISTRY_USER and REGISTRY_PASSWORD to a login for {0}, and create the pull secret. Use single quotes: the name of a robot account of Harbor contains a $.',
		registry,
	);
	if (lacksSecrets) {
		return [manual(text, { calls: secrets.map(create) })];
	}
	const isRejected = reason?.rule.id === 'credentials-rejected';
	const checkName = isRejected
		? []
		: [manual(t('Check the name of the image: a registry can also deny access to a repository that does not exist.'))];
	if (secrets.length > 0 && reason?.rule.id === 'no-credentials') {
		const hosts = t(
			'Add a login for exactly {0} to the pull secret, which must have the type kubernetes.io/dockerconfigjson.',
			registry,
		);
		return [...checkName, manual(hosts)];
	}
	if (secrets.length > 0) {
		const renew = t(
			'Check that the account in the pull secret is valid at {0} and may read the repository. Renew the account, or put a valid login into the Secret. In Harbor, a robot account may be expired or deactivated, or have a new secret: search the log of harbor-core for "robot account".',
			registry,
		);
		return [...checkName, manual(renew)];
	}
	if (isRejected) {
		return [
			manual(
				t(
					'The pods name no pull secret. Renew the login for {0} in the configuration of the nodes, or in their credential provider.',
					registry,
				),
			),
		];
	}
	const workloads = [
		...new Map(pulls.map(({ pod }) => topWorkload(lists, namedOf(pod))).map(each => [keyOf(each), each])).values(),
	];
	const byNamespace = [...Map.groupBy(workloads, ({ namespace }) => namespace)];
	const patch = JSON.stringify({ spec: { template: { spec: { imagePullSecrets: [{ name: newSecret }] } } } });
	const patches = byNamespace.flatMap(([namespace, own]) => {
		const names = own
			.filter(({ kind }) => rolledOut.test(kind))
			.map(({ kind, name }) => `${kind.toLowerCase()}/${name}`);
		return names.length > 0 ? [kubectl(`--namespace=${namespace}`, 'patch', ...names, `--patch=${patch}`)] : [];
	});
	return [
		...checkName,
		manual(text, { calls: byNamespace.map(([namespace]) => create({ kind: 'Secret', namespace, name: newSecret })) }),
		manual(
			t(
				'Add {0} to imagePullSecrets, also in the source of the manifest. A Job or a single pod must be created again for that.',
				newSecret,
			),
			{
				calls: patches,
				warning: t('This replaces the pods of the workload, also those that run. Check the login first.'),
			},
		),
		...(workloads.some(({ kind }) => kind === 'StatefulSet') ? [replaceWaiting()] : []),
	];
}

/** Source: the documentation of each runtime. containerd reads certs.d only if it is configured, but always /etc/ssl/certs. */
function trustSteps({ pulls: [{ pod }], registry, reason }: PullGroup, lists: Lists, at: Installation): ManualStep[] {
	const [host = '', server] = [nodeNameOf(pod), reason?.server ?? registry];
	const runtime = textOf(lookUp(lists, { kind: 'Node', name: host }), 'status', 'nodeInfo', 'containerRuntimeVersion');
	const install = (path: string): Call => onHost('install', '-D', '-m', '644', { variable: 'CA_FILE' }, path);
	const text = t(
		'Get the CA certificate of {0} from its administrator, copy it to each node that fails, and set CA_FILE to its path there. If the nodes have it already, check that the server sends its intermediate certificates.',
		server,
	);
	if (at.kind === 'provider') {
		return [manual(t('Add the CA of {0} in the settings of the node pool, so that new nodes also trust it.', server))];
	}
	if (at.kind === 'talos') {
		return [
			manual(t('On each node that fails, add the CA of {0} to the registries in the machine configuration.', server)),
		];
	}
	if (at.kind === 'openshift') {
		return [
			manual(
				t(
					'Add the CA of {0} to the ConfigMap that additionalTrustedCA of image.config.openshift.io/cluster names.',
					server,
				),
			),
		];
	}
	if (at.kind === 'rancher' || runtime?.includes('-k3s')) {
		return [
			manual(
				t(
					'On each node that fails, name the CA of {0} as tls.ca_file in registries.yaml of K3s or RKE2. It is read at the next start.',
					server,
				),
			),
		];
	}
	if (runtime !== undefined && /^(?:cri-o|docker):/.test(runtime)) {
		const folder = runtime.startsWith('docker') ? 'docker' : 'containers';
		return [manual(text, { host, calls: [install(`/etc/${folder}/certs.d/${registry}/registry-ca.crt`)] })];
	}
	const file = `/etc/ssl/certs/${server.replace(/[^\w.-]/g, '-')}.pem`;
	return [
		manual(text, {
			host,
			calls: [install(file), onHost('systemctl', 'restart', 'containerd')],
			warning: t(
				'Other programs of the node then trust this CA, too, until you remove the file. Containers keep running during the restart.',
			),
		}),
	];
}
