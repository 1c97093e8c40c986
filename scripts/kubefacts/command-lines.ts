import { allowedValues } from '../../src/config/schema/flags/kubernetes-values.ts';
import { kubernetesFlag, kubernetesFlagNames, typeOfFlag } from '../../src/config/schema/flags/kubernetes-flags.ts';
import { kubernetesGateNames } from '../../src/config/schema/flags/kubernetes-gates.ts';
import { needed } from './rules.ts';

type Random = () => number;

/** Numbers from 0 to 1 that depend only on the seed (Mulberry32). */
export function randomFrom(seed: number): Random {
	let state = seed;
	return () => {
		state = (state + 0x6d2b79f5) | 0;
		let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
		mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
		return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
	};
}

const subnets = ['10.244.0.0/16', '10.96.0.0/12', 'fd00::/108'];
const paths = ['/etc/kubernetes/a.conf', '/etc/kubernetes/pki/b.crt', '/var/lib/c'];

/** Values that a flag of this type can usually have. */
const usual: Readonly<Record<string, readonly string[]>> = {
	bool: ['true', 'false'],
	boolMap: ['true'],
	duration: ['10s', '1m30s', '1h', '0s', '5m'],
	float: ['0', '0.1', '1', '20'],
	int: ['0', '1', '2', '10', '30', '100', '10250'],
	ip: ['127.0.0.1', '0.0.0.0', '::'],
	limits: ['memory.available<200Mi', 'nodefs.available<10%'],
	map: ['cpu=100m', 'memory=1Gi', 'a=b'],
	quantity: ['10Mi', '0'],
	portRange: ['30000-32767'],
};

/** Values that a type or a validation refuses, or that look wrong and are accepted. */
const odd = [
	'',
	'yes',
	'ten',
	'-1',
	'10',
	'1.5',
	'5 minutes',
	'10.0.0.300',
	'70000',
	'a=b=c',
	'true',
	'0x10',
	'1e3',
	'/x',
];

/** Command lines for one component and minor version: flags that belong together, some of them with an error. */
export function commandLines(component: string, minor: number, count: number): string[] {
	const random = randomFrom(minor * 1000 + component.length);
	const pick = <T>(items: readonly T[]): T => {
		const item = items[Math.floor(random() * items.length)];
		if (item === undefined) {
			throw new Error(`Nothing to choose from for ${component}.`);
		}
		return item;
	};
	const names = kubernetesFlagNames(component, minor).filter(name => !['config', 'help', 'version'].includes(name));
	const ofAnyVersion = kubernetesFlagNames(component).filter(name => name !== 'config');
	const valueOf = (flag: string): string => {
		const { default: standard = '', path } = kubernetesFlag(component, flag) ?? {};
		const type = typeOfFlag(component, flag) ?? 'string';
		const allowed = allowedValues(component, flag, minor);
		if (flag === 'feature-gates') {
			return `${pick(kubernetesGateNames)}=${pick(['true', 'false'])}`;
		}
		if (random() < 0.08) {
			return pick(odd);
		}
		if (allowed) {
			return pick(allowed);
		}
		if (usual[type]) {
			return pick([standard, standard, ...usual[type]].filter(text => text !== ''));
		}
		return /cidr|ip-range/.test(flag)
			? pick(subnets)
			: path !== undefined || /file|kubeconfig|config$|dir$/.test(flag)
				? pick(paths)
				: pick([standard, 'a', 'example']);
	};
	return Array.from({ length: count }, () => {
		const theme = pick(names).split('-')[0];
		const related = names.filter(name => name.split('-')[0] === theme);
		const chosen = new Set(
			Array.from({ length: 1 + Math.floor(random() * 5) }, () => pick(random() < 0.6 ? related : names)),
		);
		if (random() < 0.08) {
			chosen.add(pick(ofAnyVersion));
		}
		const flags = [...chosen].map(
			flag => `${random() < 0.01 ? flag.slice(0, -1) : flag}=${valueOf(flag).replaceAll(' ', '')}`,
		);
		const base =
			component === 'kube-apiserver'
				? Object.entries(needed).filter(([name]) => !chosen.has(name) && random() > 0.01)
				: [];
		const provider =
			component === 'cloud-controller-manager' && !chosen.has('cloud-provider') ? ['cloud-provider=example'] : [];
		return [component, ...[...base.map(pair => pair.join('=')), ...provider, ...flags].map(flag => `--${flag}`)].join(
			' ',
		);
	});
}
