import { t } from '../../base/localize.ts';
import { shellCommand, shellCommandOf } from '../../base/shell/shell-command.ts';
import { kubeconfigAdvice } from '../../host/renewal.ts';
import { failingGraceSeconds, processes } from '../../host/pod-restart.ts';
import * as scripts from '../../host/renewal-scripts.ts';
import { commandThrough } from '../../net/ssh/ssh-command.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { describeRisks } from '../guard/member-start.ts';
import { planId } from '../maintenance/parts.ts';
import type { Plan, SshCondition, Step } from '../plan.ts';
import { sh, type HostScript } from '../recovery/host-script.ts';
import { restartKubelet } from '../recovery/kubelet-scripts.ts';
import { allOf, inPart, namesOf, startMs } from '../recovery/step-parts.ts';
import { demandRenewable } from './obstacles.ts';
import {
	clusterOf,
	identityOf,
	isControlPlane,
	needsKubeletRenewal,
	printIdentity,
	type SurveyedNode,
} from './survey.ts';

/** Undefined if there is nothing to renew. Throws `ExpectedError` if a node does not allow a renewal. */
export function renewalPlan(nodes: readonly SurveyedNode[], isKubeletOnly: boolean, now: number): Plan | undefined {
	demandRenewable(nodes);
	const id = planId(now, 'renew-certificates');
	// An API server that works is restarted after those that do not.
	const planes = (isKubeletOnly ? [] : nodes.filter(isControlPlane)).toSorted(
		(a, b) => Number(a.isReady) - Number(b.isReady),
	);
	const kubelets = nodes.filter(needsKubeletRenewal);
	const changed = [...new Set([...planes, ...kubelets])];
	const signer = nodes.find(isControlPlane);
	if (!signer || changed.length === 0) {
		return undefined;
	}
	const refusal = changed.map(({ guard }) => guard?.refusal).find(Boolean);
	if (refusal) {
		throw refusal;
	}
	const { warnings, losses } = describeRisks(changed.flatMap(({ guard }) => guard?.risks ?? []));
	const backup = scripts.backupFile(id);
	const down = planes.filter(node => !node.isReady && !kubelets.includes(node));
	const urls = [...new Set(nodes.flatMap(node => node.urls))];
	const createdAt = nodes.map(node => node.createdAt).find(Boolean);
	return {
		id,
		title: t('Renew the certificates of {0}', namesOf(changed.map(({ host }) => host))),
		cluster: { name: '', id: clusterOf(signer), isProduction: false, urls, ...(createdAt && { createdAt }) },
		hosts: nodes.map(({ host }) => host),
		createdAt: now,
		notes: [t('The backup {0} on each node contains private keys. Only root can read it.', backup), ...notesOn(planes)],
		steps: [
			...inPart(
				t('Back up the certificates and kubeconfigs'),
				changed.map(node => backUp(node, backup)),
			),
			// etcd has no quorum until most members have valid certificates, so no step waits before all are renewed.
			...inPart(
				t('Renew the certificates with kubeadm'),
				planes.map(node => renew(node, backup)),
			),
			...kubelets.map(node => guarded(node, renewKubelet(node, signer))),
			...inPart(
				t('Restart the kubelets, so that failed pods start without delay'),
				down.map(node => guarded(node, wake(node))),
			),
			...inPart(
				t('Restart the control plane, one node at a time'),
				planes.map(node => guarded(node, restart(node))),
			),
			...inPart(t('Verify the expiry dates of the served certificates'), planes.map(verify)),
		],
		...(warnings.length > 0 && { warnings: [...new Set(warnings)] }),
		losses: [...new Set(losses)],
	};
}

function notesOn(planes: readonly SurveyedNode[]): string[] {
	if (planes.length === 0) {
		return [];
	}
	const notes = [
		t('The CAs and the names in the certificates do not change. etcd is not restarted: it reloads its files.'),
		t('Each control-plane node has its own certificates. Renew those that are not in this plan, too.'),
	];
	if (planes.length === 1) {
		notes.push(t('If this is the only API server, the API is unavailable while it restarts. Workloads keep running.'));
	}
	for (const { host, usersOfAdmin } of planes) {
		for (const file of usersOfAdmin) {
			notes.push(t('{0} on {1} uses admin.conf. Restart its pod after the renewal.', file, host.name));
		}
	}
	return [...notes, kubeconfigAdvice()];
}

/** Every step checks its host again, because a plan can be resumed later and elsewhere. */
function stepOn(node: SurveyedNode, id: string, title: string, script: HostScript): Step {
	const { name } = node.host;
	const isSame = condition(
		node,
		sh(printIdentity, node.certificatesDir),
		'',
		t('{0} is another host now, or has another CA.', name),
	);
	return {
		id: `${id}-${name}`,
		title,
		action: { kind: 'ssh', host: name, ...script },
		command: `# ${name}\n${shellCommandOf(script)}`,
		precheck: { ...isSame, expect: identityOf(node), holds: t('{0} is the host of the plan.', name) },
		canRepeat: true,
		timeoutMs: startMs,
	};
}

/** For a step that can start the kubelet, and so etcd. */
function guarded({ guard }: SurveyedNode, step: Step): Step {
	return guard && step.precheck ? { ...step, precheck: allOf(step.precheck, guard.condition) } : step;
}

function condition({ host }: SurveyedNode, script: HostScript, holds: string, fails: string): SshCondition {
	return { kind: 'ssh', host: host.name, ...script, holds, fails };
}

function backUp(node: SurveyedNode, backup: string): Step {
	const { name } = node.host;
	return {
		...stepOn(node, 'back-up', t('Back up the files of {0}', name), sh(scripts.backUp, backup, node.certificatesDir)),
		leaves: condition(node, sh('[ -s "$1" ]', backup), t('The backup exists.'), t('{0} has no {1}.', name, backup)),
	};
}

/** Without an API server, kubeadm uses its default settings. It takes the names from the old certificates. */
function renew(node: SurveyedNode, backup: string): Step {
	const { certificatesDir } = node;
	const script = sh(`timeout 240 ${shellCommand(scripts.renewAll(certificatesDir))} >/dev/null`);
	const more = certificatesDir.startsWith('/etc/kubernetes/') ? [] : [certificatesDir.slice(1)];
	const restore = ['tar', '-C', '/', '--exclude=etc/kubernetes/manifests', '-xf', backup, 'etc/kubernetes', ...more];
	const { name } = node.host;
	const isBackedUp = condition(
		node,
		sh(scripts.isBackedUp, backup, '/', certificatesDir),
		t('The backup on {0} has the present certificates.', name),
		t('The backup on {0} could not undo the renewal, because this file has changed since:', name),
	);
	return {
		...stepOn(node, 'renew', t('Renew the certificates of {0}', name), script),
		reliesOn: [{ condition: isBackedUp, isChangedByStep: true }],
		undo: shellCommand(restore),
	};
}

function renewKubelet(node: SurveyedNode, signer: SurveyedNode): Step {
	const nodeName = node.nodeName ?? '';
	const title = t("Renew the kubelet's client certificate on {0}", node.host.name);
	const isValid = condition(
		node,
		sh(`${scripts.readCertificate}\npem /etc/kubernetes/kubelet.conf | openssl x509 -noout -checkend 0 >/dev/null`),
		t("The kubelet's client certificate is valid."),
		t("The kubelet's client certificate has expired."),
	);
	const step = {
		...stepOn(node, 'kubelet', title, sh(scripts.renewKubelet, nodeName, node.certificatesDir)),
		postcheck: isValid,
	};
	if (isControlPlane(node)) {
		return step;
	}
	// Steps do not pass data between hosts.
	const command = [
		overSsh(node.host, sh(scripts.requestForKubelet)),
		overSsh(signer.host, sh(scripts.signForKubelet, nodeName, signer.certificatesDir)),
		overSsh(node.host, sh(scripts.installForKubelet)),
	].join(' | ');
	const instructions = [t('Run this command on this machine. No private key leaves its host.')];
	return { ...step, action: { kind: 'manual', instructions }, command, doneWhen: isValid };
}

function overSsh(host: SshHost, { argv }: HostScript): string {
	return shellCommand(commandThrough(host, argv));
}

function wake(node: SurveyedNode): Step {
	return stepOn(node, 'wake', t('Restart the kubelet on {0}', node.host.name), restartKubelet);
}

function restart(node: SurveyedNode): Step {
	const { name } = node.host;
	const areRunning = condition(
		node,
		sh(`${processes}
for c in kube-apiserver kube-controller-manager kube-scheduler; do
	[ ! -e /etc/kubernetes/manifests/$c.yaml ] || [ -n "$(pids "$(printf %.15s $c)")" ] || { echo $c; exit 1; }
done`),
		t('The control plane is running.'),
		t('Not running on {0}:', name),
	);
	const isReady = condition(
		node,
		sh(`(${scripts.apiIsReady}) >/dev/null`),
		t('The API server is ready and accepts the new admin.conf.'),
		t('The API server on {0} is not ready. If etcd has no quorum, renew the other control-plane nodes now.', name),
	);
	const seconds = node.isReady ? node.graceSeconds : failingGraceSeconds;
	return {
		...stepOn(
			node,
			'restart',
			t('Restart the control plane on {0}', name),
			sh(scripts.restartControlPlane, String(seconds)),
		),
		timeoutMs: startMs + seconds * 1000,
		postcheck: allOf(isReady, areRunning),
		ifStuck: {
			afterMs: 30_000,
			unless: areRunning,
			title: t('Restart the kubelet on {0}', name),
			action: { kind: 'ssh', host: name, ...restartKubelet },
		},
	};
}

function verify(node: SurveyedNode): Step {
	const script = sh(`out=$(${scripts.verifyServed}\n) && echo $out || { echo "$out" >&2; exit 1; }`);
	return stepOn(node, 'verify', t('Verify the certificates of {0}', node.host.name), script);
}
