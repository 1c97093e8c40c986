import { allChecks, statefulSetChecks } from '../../src/app/checks-for.ts';
import type { Check } from '../../src/engine/check.ts';
import { describeRemedy } from '../../src/engine/remedy.ts';
import { hostChecks } from '../../src/host/checks/index.ts';
import { chainMeaning } from '../../src/logs/chain-reasons.ts';
import { logChecks } from '../../src/logs/checks/index.ts';
import { failures } from '../../src/logs/failures/index.ts';
import { adviseOnSandbox, pullRules } from '../../src/logs/pull-reasons.ts';
import { allRules } from '../../src/logs/rules/lookup.ts';
import type { LogRule } from '../../src/logs/rules/rule.ts';
import { composed, type Remedy } from '../../src/procedures/remedy.ts';
import { diskChecks } from '../../src/storage/checks/index.ts';
import { installations, type InstallationName } from './installations.ts';

export interface ListedRemedy {
	readonly id: string;
	readonly remedy: Remedy;
	/** Where it can be shown. */
	readonly on: readonly InstallationName[];
}

const all = Object.keys(installations) as InstallationName[];
/** Only some checks run in a StatefulSet, and only the logs and events of its pods are explained. */
const clusters = all.filter(name => name !== 'statefulSet');
const ranchers: readonly InstallationName[] = ['k3s', 'rke2', 'unknown'];

/** What these find proves the installation. Cluster API is about other clusters, which kubeadm sets up. */
const ofKubeadm =
	/^cluster-api\/|^kubernetes\/(?:kubeadm-file-differs|kubeadm-role-missing|kubeadm-setting-not-running|upgrade-undoes-setting|etcd-older-than-kubeadm|kubelet-access-denied)$|^host\/swap-on$/;
const ofRancher = /^log\/kine-|\/sqlite-/;

function scopeOfCheck(check: Check): readonly InstallationName[] {
	if (ofKubeadm.test(check.id)) {
		return ['kubeadm'];
	}
	return ofRancher.test(check.id) ? ranchers : statefulSetChecks.includes(check) ? all : clusters;
}

function scopeOfRule({ components }: LogRule): readonly InstallationName[] {
	if (components?.every(each => each === 'kubeadm' || each === 'capi')) {
		return ['kubeadm'];
	}
	if (components?.[0] === 'machined') {
		return ['talos'];
	}
	if (components?.[0] === 'k3s' || components?.[0] === 'K3s/RKE2') {
		return ranchers;
	}
	return !components || components.includes('etcd') ? all : clusters;
}

function listRow(
	id: string,
	{ remedy, findingRemedy, onHost = [] }: Pick<LogRule, 'remedy' | 'findingRemedy' | 'onHost'>,
	on: readonly InstallationName[],
): ListedRemedy[] {
	return [remedy, findingRemedy, ...onHost.map(step => step.remedy)]
		.filter(each => each !== undefined)
		.map(each => ({ id, remedy: each, on }));
}

const targets = ['etcd', 'api-server', 'kubelet', 'runtime', 'webhook'] as const;

/** Of all checks of a cluster, and of all messages in logs. The rules for files are about a kind of file, not a cluster. */
export const allRemedies: readonly ListedRemedy[] = [
	...[...allChecks, ...hostChecks, ...diskChecks, ...logChecks].map((check): ListedRemedy => ({
		id: check.id,
		remedy: composed(check.remedy, at => describeRemedy({ ...check, remedy: '' }, at)),
		on: scopeOfCheck(check),
	})),
	...allRules.flatMap(rule => listRow(rule.id ?? rule.name ?? String(rule.pattern), rule, scopeOfRule(rule))),
	...failures.flatMap(({ id, meanings, ofCall }) =>
		[...meanings, ...(ofCall?.steps ?? [])].flatMap(row => listRow(id, row, all)),
	),
	...pullRules.map(rule => ({ id: rule.id, remedy: adviseOnSandbox(rule, rule.remedy), on: all })),
	...pullRules.flatMap(rule => listRow(rule.id, rule, all)),
	...targets.flatMap(target => {
		const meaning = chainMeaning({ failure: 'refused', words: 'refused', address: 'a:1', target }, 'b');
		return meaning ? listRow(target, meaning, target === 'etcd' ? all : clusters) : [];
	}),
];
