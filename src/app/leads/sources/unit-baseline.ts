import type { Baseline, Sheet } from '../lead-source.ts';

/** Source: systemd's default for open files. */
const usualOpenFiles = 1024;

/** Settings that take something away from a service. Without peers that work, they are all that can be compared. */
const restrictions: Baseline = {
	values: new Map(),
	isComplete: (key, value) =>
		/^(?:LimitNOFILE|LimitNPROC|TasksMax)$/.test(key)
			? Number(value) < usualOpenFiles
			: value !== 'infinity' && restricting.test(key),
	isLoose: true,
	isDefault: true,
};

const restricting =
	/^(?:Limit(?:AS|DATA|FSIZE|STACK|CPU)|Memory(?:Max|Limit)|(?:ReadOnly|Inaccessible)Paths|--[\w-]*(?:allowed-cn|allowed-hostname|crl-file|cipher-suites|tls-m\w\w-version))$/;

/** For units, and for the flags of an etcd that no installer has written. */
export function readUnitBaseline({ component, kind }: Sheet): Baseline | undefined {
	return kind === 'unit' || (kind === 'flags' && component === 'etcd') ? restrictions : undefined;
}
