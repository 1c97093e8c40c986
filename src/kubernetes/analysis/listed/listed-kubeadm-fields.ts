import { isPlaceholder } from '../../../base/placeholder.ts';
import { removed } from '../../../base/secrets.ts';
import { sections } from '../../../config/kubeadm/static-pods.ts';
import { apiVersionsOf, shapeOf } from '../../../config/schema/config-fields.ts';
import { isInShape } from '../../../host/mask/listed-fields.ts';
import { flagValue, isTrivial } from '../../../host/mask/listed.ts';
import { variableValue } from '../../../host/mask/mask-command.ts';
import type { Facts } from '../../../model/facts.ts';

const kind = 'ClusterConfiguration';
const shapes = apiVersionsOf('kubeadm.k8s.io', kind).flatMap(version => shapeOf(version, kind) ?? []);

/**
 * Whether a value of a ClusterConfiguration is known not to be a secret. The path names the items of a list, as in
 * `apiServer.extraEnvs.HTTP_PROXY`.
 */
export function isListedKubeadmValue(path: string, value: string): boolean {
	const [, section, list, name = ''] = /^(.+?)\.extra(Args|Envs|Volumes)\.(.+)$/.exec(path) ?? [];
	const [component = ''] = Object.entries(sections).find(([, each]) => each === section) ?? [];
	switch (list) {
		case 'Args':
			return flagValue(component, name, value) === value;
		case 'Envs':
			return name.includes('.valueFrom.') || variableValue(name, value) === value;
		case 'Volumes':
			return /\.(?:hostPath|mountPath|readOnly|pathType)$/.test(name);
		default:
			return isTrivial(value) || shapes.some(shape => isInShape(shape, path.split('.')));
	}
}

/** Such a value has a part that is filled in later, so it cannot be compared. */
export function hasGap(value: string): boolean {
	return isPlaceholder(value) || /[${}<>]/.test(value);
}

type Values = Readonly<Record<string, string>>;

/** Masks the other values of the cluster and of the user's files. They are numbered, so that different values stay different. */
export function withListedKubeadmValues(facts: Partial<Facts>): Partial<Facts> {
	const numbers = new Map<string, number>();
	const maskValue = (value: string): string => {
		const number = numbers.get(value) ?? numbers.size + 1;
		numbers.set(value, number);
		return value === removed || hasGap(value) ? removed : `(removed ${number})`;
	};
	const mask = (values: Values, isListed: (name: string, value: string) => boolean): Values =>
		Object.fromEntries(
			Object.entries(values).map(([name, value]) => [name, isListed(name, value) ? value : maskValue(value)]),
		);
	const config = facts.kubeadmConfig?.config;
	const documents = new Set(facts.manifests?.flatMap(spec => (spec.component === 'kubeadm' ? spec.document : [])));
	// Such a file also describes each component, with its `extraArgs` as flags.
	const manifests = facts.manifests?.map(spec => {
		const isListedFlag = (flag: string, value: string): boolean => flagValue(spec.component, flag, value) === value;
		const isListed = spec.component === 'kubeadm' ? isListedKubeadmValue : isListedFlag;
		return documents.has(spec.document) ? { ...spec, flags: mask(spec.flags, isListed) } : spec;
	});
	return {
		...facts,
		...(manifests && { manifests }),
		...(config && { kubeadmConfig: { config: { ...config, fields: mask(config.fields, isListedKubeadmValue) } } }),
	};
}
