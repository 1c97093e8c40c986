import { etcdFlagNames, featureGates } from '../src/config/schema/etcd/etcd-flags.ts';
import { kubernetesComponents, kubernetesFlagNames } from '../src/config/schema/flags/kubernetes-flags.ts';
import { kubernetesGateNames } from '../src/config/schema/flags/kubernetes-gates.ts';
import { allowedValues } from '../src/config/schema/flags/kubernetes-values.ts';

export const settingNamesPath = 'src/logs/setting-names.json';

/** The names in the tables of lint, for the log rules, which cannot import those. Each list is one text of words. */
export function settingNames(): string {
	const words = (names: readonly string[]): string => [...new Set(names)].filter(Boolean).sort().join(' ');
	const ofKubernetes = kubernetesComponents.map(component => {
		const flags = kubernetesFlagNames(component);
		const values = flags.flatMap(flag => allowedValues(component, flag, undefined) ?? []);
		return [component, { flag: words(flags), value: words(values) }];
	});
	const names = {
		programs: { etcd: { flag: words(etcdFlagNames), value: '' }, ...Object.fromEntries(ofKubernetes) },
		gates: { etcd: words(Object.values(featureGates).flat()), kubernetes: words(kubernetesGateNames) },
	};
	return `${JSON.stringify(names, undefined, '\t')}\n`;
}
