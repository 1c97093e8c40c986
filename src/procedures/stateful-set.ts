import { hostOf } from '../base/hosts.ts';
import { t } from '../base/localize.ts';
import { kubectl, manual, type Call, type ManualStep } from '../model/action.ts';
import type { StatefulSetEtcd, StatefulSetMember } from '../model/kubernetes.ts';
import type { Target } from './target.ts';

/** The pod of a member, or a placeholder. */
export function podOf(
	{ members }: StatefulSetEtcd,
	{ name, address }: Target,
): Pick<StatefulSetMember, 'pod' | 'container'> {
	const found =
		members.find(each => each.name === name) ?? members.find(({ clientUrl }) => hostOf(clientUrl) === address);
	return found ?? { pod: 'POD', container: members[0]?.container ?? 'etcd' };
}

export function noPlanText(): string {
	return t(
		'Quorum has no plan for this in a StatefulSet. Follow the procedure of its chart or operator, for one member at a time. Keep all volumes: one of them can have the only copy of the data.',
	);
}

export function kubectlIn({ namespace }: StatefulSetEtcd, ...args: readonly string[]): Call {
	return kubectl(`--namespace=${namespace}`, ...args);
}

export function describeStep(set: StatefulSetEtcd, pod: string, text: string): ManualStep {
	return manual(text, { calls: [kubectlIn(set, 'describe', 'pod', pod)] });
}

export function logStep(set: StatefulSetEtcd, pod: string, container: string, previous = false): ManualStep {
	const call = kubectlIn(
		set,
		'logs',
		pod,
		`--container=${container}`,
		'--tail=50',
		...(previous ? ['--previous'] : []),
	);
	return manual(t('Read the log of {0}.', pod), { calls: [call] });
}

/** `text` says what to change. */
export function editStep(set: StatefulSetEtcd, text: string): ManualStep {
	const where = t('Change the StatefulSet, or the values of the chart or operator that owns it.');
	const warning = t('A change of the template replaces the pods one at a time.');
	return manual(`${text} ${where}`, {
		calls: [kubectlIn(set, 'edit', 'statefulset', set.name)],
		warning: [warning, volumeWarning(set.members)].filter(Boolean).join(' '),
	});
}

export function volumeWarning(members: readonly StatefulSetMember[]): string | undefined {
	return members.some(({ isPersistent }) => isPersistent)
		? undefined
		: t('No persistent volume with the data was found, so a pod that is replaced can lose its data.');
}
