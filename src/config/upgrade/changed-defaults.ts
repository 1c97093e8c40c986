import { kubernetesGate, kubernetesGateNames, stageOf } from '../schema/flags/kubernetes-gates.ts';

export interface ChangedDefault {
	readonly minor: number;
	readonly component: string;
	readonly flag: string;
	readonly from: string;
	readonly to: string;
	/** It has an effect only together with this flag. */
	readonly needs?: string;
}

/** Source: the changelogs of Kubernetes. */
export const changedDefaults: readonly ChangedDefault[] = [
	{ minor: 32, component: 'kube-controller-manager', flag: 'node-monitor-grace-period', from: '40s', to: '50s' },
	{ minor: 36, component: 'kube-apiserver', flag: 'audit-log-maxage', from: '0', to: '366', needs: 'audit-log-path' },
	{
		minor: 36,
		component: 'kube-apiserver',
		flag: 'audit-log-maxbackup',
		from: '0',
		to: '100',
		needs: 'audit-log-path',
	},
];

/** The feature gates that two minor versions both have, with another default. */
export function listChangedGates(from: number, to: number): { readonly name: string; readonly isOn: boolean }[] {
	return kubernetesGateNames.flatMap(name => {
		const before = stageOf(kubernetesGate(name) ?? {}, from)?.[2];
		const after = stageOf(kubernetesGate(name) ?? {}, to)?.[2];
		return before === undefined || after === undefined || before === after ? [] : { name, isOn: after === 1 };
	});
}
