import { t } from '../base/localize.ts';
import { manual, onHost, type Call, type Step } from '../model/action.ts';
import type { HostCertificate } from '../model/host.ts';
import { installationOfHost } from '../procedures/find-installation.ts';
import { renewCertificates } from '../procedures/renew-certificates.ts';
import { isManaged } from '../procedures/vendor.ts';
import { certificateAt, certificatesDirOf, resolveCertificatePath } from './analysis/certificates.ts';
import type { Machine } from './analysis/machine.ts';
import { readGraceSeconds } from './pod-restart.ts';
import * as scripts from './renewal-scripts.ts';
import { starting } from './analysis/steps.ts';

type Expired = (host: Machine) => readonly HostCertificate[];

/** The action for expired certificates. Pass all hosts: one with the key of the CA signs for the kubelet of a worker. */
export function renewalSteps(hosts: readonly Machine[], expired: Expired): Step[] {
	const affected = hosts.filter(host => expired(host).length > 0);
	const authorities = affected.flatMap(host => expired(host).filter(({ isAuthority }) => isAuthority));
	if (authorities[0]) {
		return [manual(expiredAuthorityAdvice(authorities[0].path))];
	}
	const steps = affected.flatMap(host => {
		const installation = installationOfHost(host.state);
		if (isManaged(installation)) {
			return renewCertificates(installation, { component: 'kubelet', name: host.name, host: placeOf(host) });
		}
		const others = expired(host).filter(({ path }) => installation.kind !== 'kubeadm' || !isRenewable(path, host));
		return others.map(({ path }) =>
			manual(t('Replace {0} with a new certificate for the same names from the same CA.', path), {
				host: placeOf(host),
			}),
		);
	});
	const nodes = hosts.filter(({ state }) => installationOfHost(state).kind === 'kubeadm');
	const planes = nodes.filter(host => expired(host).some(({ path }) => isOfKubeadm(path, host)));
	const kubelets = nodes.filter(host => expired(host).some(({ path }) => isOfKubelet(path)));
	const signer = nodes.find(hasAuthorityKey);
	const signable = kubelets.filter(host => hasAuthorityKey(host) || signer?.destination !== undefined);
	for (const { name } of kubelets.filter(host => !signable.includes(host))) {
		steps.push(manual(workerAdvice(name)));
	}
	const involved = nodes.filter(
		host => planes.includes(host) || signable.includes(host) || (host === signer && !signable.every(hasAuthorityKey)),
	);
	if (involved.length === 0) {
		return steps;
	}
	const destinations = involved.flatMap(({ destination }) => destination ?? []);
	const args = ['certs', 'renew', ...(planes.length === 0 ? ['--kubelet-only'] : [])];
	const plan: Step = {
		kind: 'plan',
		text:
			destinations.length === 0 && planes.length > 0
				? t('Renew the certificates, as root. Do this on every control-plane node, because etcd needs a majority.')
				: t('Renew the certificates.'),
		calls: [{ program: 'quorum', args: destinations.length === 0 ? args : [...args, '--ssh', ...destinations] }],
		byHand: byHand(planes, signable, signer),
	};
	return [plan, ...steps];
}

function byHand(planes: readonly Machine[], kubelets: readonly Machine[], signer: Machine | undefined): Step[] {
	const run = (host: Machine, text: string, ...calls: readonly Call[]): Step => ({
		kind: 'run',
		text,
		host: placeOf(host),
		calls,
	});
	const steps: Step[] = [];
	for (const host of new Set([...planes, ...kubelets])) {
		const file = scripts.backupFile(`certificates-${host.state.now}`);
		steps.push(
			run(
				host,
				t('Back up the certificates and kubeconfigs.'),
				script(scripts.backUp, file, certificatesDirOf(host.state)),
			),
		);
	}
	for (const host of planes) {
		const calls = [
			onHost(...scripts.renewAll(certificatesDirOf(host.state))),
			onHost('systemctl', 'restart', 'kubelet'),
		];
		steps.push(starting(run(host, t('Renew the certificates.'), ...calls)));
	}
	for (const host of kubelets) {
		const node = host.state.nodeName ?? host.state.hostname;
		if (hasAuthorityKey(host)) {
			steps.push(
				run(
					host,
					t("Renew the kubelet's client certificate."),
					script(scripts.renewKubelet, node, certificatesDirOf(host.state)),
				),
			);
		} else if (signer) {
			const [request, signed] = [`/root/${node}.csr`, `/root/${node}.crt`];
			steps.push(
				run(host, t('Create a signing request.'), script(`${scripts.requestForKubelet} >"$1"`, request)),
				manual(t('Copy {0} from {1} to {2}.', request, host.name, signer.name)),
				run(
					signer,
					t('Sign the request.'),
					script(`(${scripts.signForKubelet}) <"$3" >"$4"`, node, certificatesDirOf(signer.state), request, signed),
				),
				manual(t('Copy {0} from {1} to {2}.', signed, signer.name, host.name)),
				run(host, t("Renew the kubelet's client certificate."), script(`(${scripts.installForKubelet}) <"$1"`, signed)),
			);
		}
	}
	const waitForApi = `for i in $(seq 60); do (${scripts.apiIsReady}) 2>/dev/null && exit; sleep 3; done; exit 1`;
	for (const host of planes) {
		const text = t('Restart the control plane of this node. Continue only after the last command prints "ok".');
		const seconds = readGraceSeconds(host.state.files.map(file => file.text));
		steps.push(run(host, text, script(scripts.restartControlPlane, String(seconds)), script(waitForApi)));
	}
	for (const host of planes) {
		steps.push(run(host, t('Verify the dates that are served.'), script(scripts.verifyServed)));
	}
	return planes.length === 0 ? steps : [...steps, manual(kubeconfigAdvice())];
}

function script(text: string, ...args: readonly string[]): Call {
	return args.length === 0 ? onHost('sh', '-c', text) : onHost('sh', '-c', text, 'sh', ...args);
}

function placeOf({ name, destination }: Machine): string | undefined {
	return destination === undefined ? undefined : name;
}

function hasAuthorityKey({ state }: Machine): boolean {
	return certificateAt(state, `${certificatesDirOf(state)}/ca.crt`)?.pair === 'matches';
}

function isOfKubelet(path: string): boolean {
	return /\/(?:kubelet\.conf|kubelet-client-[^/]*\.pem)$/.test(path);
}

/** What `kubeadm certs renew all` writes. */
function isOfKubeadm(path: string, { state }: Machine): boolean {
	const name = resolveCertificatePath(path, state).replace(`${certificatesDirOf(state)}/`, '');
	return (
		/^\/etc\/kubernetes\/(?:admin|super-admin|controller-manager|scheduler)\.conf$/.test(path) ||
		/^(?:apiserver(?:-etcd-client|-kubelet-client)?|front-proxy-client|etcd\/(?:server|peer|healthcheck-client))\.crt$/.test(
			name,
		)
	);
}

function isRenewable(path: string, host: Machine): boolean {
	return isOfKubeadm(path, host) || isOfKubelet(path);
}

export function expiredAuthorityAdvice(path: string): string {
	return t(
		'The CA {0} has expired, and a renewal of the certificates does not help. Check the clock, then follow https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/.',
		path,
	);
}

export function workerAdvice(name: string): string {
	return t(
		'{0} does not have the key of the CA. From a machine with SSH access, run `quorum certs renew --kubelet-only --unlock --ssh WORKER HOST`, where WORKER is this node and HOST a control-plane node.',
		name,
	);
}

export function kubeconfigAdvice(): string {
	return t(
		'Copies of the old admin.conf are not renewed. If ~/.kube/config on a node is one, run `sudo install -b -m 600 -o "$(id -u)" /etc/kubernetes/admin.conf ~/.kube/config`. The old file stays as config~.',
	);
}
