import type { ComponentSpec, DocumentId } from '../../model/facts.ts';
import { shiftBy } from './pieces.ts';
import type { Range } from './source.ts';

/** Types of documents. If several files apply to all members, the first type in this list takes precedence. */
export const origins = [
	'static-pod',
	'kubeadm',
	'kubeadm-part',
	'k3s',
	'etcd-config',
	'systemd-unit',
	'environment',
	'workload',
	'live-pod',
] as const;

export type Origin = (typeof origins)[number];

export interface Setting {
	/** The corresponding flag, without dashes. */
	readonly flag: string;
	/** Missing if the field does not contain the value of the flag, but affects its file: `serverCertSANs` for `cert-file`. */
	readonly value?: string;
	readonly range: Range;
}

/** The settings of one component in one document, with offsets in its file. Input of `locate` and `specsOf`. */
export interface Description {
	readonly document: DocumentId;
	readonly origin: Origin;
	readonly component: string;
	/** Missing if the document applies to all members, or if the name is a placeholder. */
	readonly memberName?: string;
	readonly version?: string;
	/** In file order; the last setting of a flag is used. */
	readonly settings: readonly Setting[];
	readonly mounts?: NonNullable<ComponentSpec['mounts']>;
	readonly kubeletKeys?: readonly string[];
	/** The setting that determines the version. */
	readonly image?: Range;
	/** The deepest existing key on the path of a new flag. */
	readonly home: Range;
	/** The first word of a command line. */
	readonly program?: Range;
}

/** The value in effect. */
export function settingValue(settings: readonly Setting[], flag: string): string | undefined {
	return settings.findLast(setting => setting.flag === flag && setting.value !== undefined)?.value;
}

/** Name of the member that these flags start; undefined for a placeholder. */
export function memberNameOf(settings: readonly Setting[]): string | undefined {
	const name = settingValue(settings, 'name');
	return name === undefined || name === '' || /[${}<>%]/.test(name) ? undefined : name;
}

/** Version of an image or tag: `3.6.8` for `registry.k8s.io/etcd:3.6.8-0@sha256:…`; undefined for other tags. */
export function imageVersion(image: string): string | undefined {
	return /(?:^|:)v?(\d+\.\d+\.\d+)(?![\d.])[^:/@]*(?:@|$)/.exec(image)?.[1];
}

export function shiftedDescription(description: Description, by: number): Description {
	const shift = shiftBy(by);
	const { settings, image, home, program } = description;
	return {
		...description,
		settings: settings.map(setting => ({ ...setting, range: shift(setting.range) })),
		...(image && { image: shift(image) }),
		home: shift(home),
		...(program && { program: shift(program) }),
	};
}
