import { t } from '../../base/localize.ts';
import { hasSecret } from '../../base/secrets.ts';
import type { PlainScalar } from '../../model/fix.ts';
import { fieldAt, type Site } from '../analysis/config-tree.ts';
import { isSecretValue } from '../kubeadm/render.ts';
import type { StaticPod } from '../kubeadm/static-pods.ts';
import { canBe, cleanPath, type Value } from '../kubeadm/value.ts';
import { normalizedValue } from '../parse/command-line.ts';
import { readMounts } from '../patches/manifest.ts';
import { typeOfFlag } from '../schema/flags/kubernetes-flags.ts';
import { readComponents } from '../schema/read-components.ts';
import type { Setting } from '../schema/settings.ts';

/** A flag or a volume of a manifest that kubeadm does not write. */
export interface LostSetting {
	readonly component: string;
	readonly kind: 'flag' | 'volume';
	readonly name: string;
	readonly site: Site;
	/** What kubeadm writes instead. Missing if it writes nothing. */
	readonly replacement?: string | undefined;
	/** The items for `extraArgs` or `extraVolumes`. Empty if a value is not known, or is secret. */
	readonly items: readonly Readonly<Record<string, PlainScalar>>[];
	/** The ClusterConfiguration, which is for all nodes, cannot keep it. */
	readonly needsPatch: boolean;
}

/** Flags that only some releases of kubeadm write. */
export const ofSomeReleases =
	/^--(?:experimental-initial-corrupt-check=true|feature-gates=InitialCorruptCheck=true|(?:experimental-)?watch-progress-notify-interval=5s|(?:insecure-)?port=0)$/;

/** etcd needs these only for one start, and must not keep the last one. */
export const ofOneStart = /^(?:initial-cluster(?:-state|-token)?|force-new-cluster)$/;

/** Compares the manifest of a node with the pod that kubeadm would write there. */
export function findLostSettings(manifest: Site, pods: readonly StaticPod[]): LostSetting[] {
	return readComponents(manifest).flatMap(({ name, settings, container }) => {
		const pod = pods.find(each => each.name === name);
		if (!pod || pod.isOpen || !container) {
			return [];
		}
		const byFlag = Map.groupBy(
			settings.filter(({ isVariable }) => !isVariable),
			({ flag }) => flag,
		);
		const flags = [...byFlag.values()].flatMap(same => findLostFlag(same, pod, settings) ?? []);
		return [...flags, ...findLostVolumes(manifest, container, pod)];
	});
}

function findLostFlag(same: readonly Setting[], pod: StaticPod, all: readonly Setting[]): LostSetting | undefined {
	const { name: component } = pod;
	const name = same[0]?.flag ?? '';
	const written = pod.flags.filter(each => each.name.replaceAll('_', '-') === name).map(({ value }) => value);
	const isKept = ({ text }: Setting): boolean =>
		written.some(value => text === undefined || fits(component, name, value, text)) ||
		ofSomeReleases.test(`--${name}=${text}`) ||
		// kubeadm empties these on a node without the key of the CA.
		(name.startsWith('cluster-signing-') && text === '');
	const lost = same.find(each => !isKept(each));
	// Another rule reports a flag that does not exist.
	if (!lost || ofOneStart.test(name) || typeOfFlag(component, name) === undefined) {
		return undefined;
	}
	const isShown = (text: string | undefined): text is string => text !== undefined && !isSecretFlag(name, text);
	const values = same.map(({ text }) => text);
	const replacement = written.map(({ text, onOtherNodes = text }) => (isShown(text) ? onOtherNodes : '…')).join(' ');
	return {
		component,
		kind: 'flag',
		name,
		site: lost.nameSite,
		replacement: written.length > 0 ? replacement : undefined,
		items: values.every(isShown) ? values.map(value => ({ name, value })) : [],
		needsPatch: needsPatch(component, lost, all),
	};
}

export function isSecretFlag(name: string, value: string): boolean {
	return isSecretValue(name, value) || hasSecret(value) || hasSecret(`--${name}=${value}`);
}

type WrittenFlag = Pick<Setting, 'flag' | 'text'>;

/** Whether a flag is for one node only, or names a file for etcd, which has no `extraVolumes`. `all` are the flags beside it. */
export function needsPatch(component: string, flag: WrittenFlag, all: readonly WrittenFlag[]): boolean {
	return isOfNode(flag, all) || (component === 'etcd' && flag.text?.startsWith('/') === true);
}

function fits(
	component: string,
	flag: string,
	{ text, onOtherNodes = text, isUnknown }: Value,
	actual: string,
): boolean {
	const wanted = normalizedValue(component, flag, onOtherNodes);
	if (isUnknown && !/<(?:node|loopback) /.test(wanted)) {
		return true;
	}
	// The fields of a cluster have their lists sorted.
	if (flag === 'etcd-servers' && wanted.split(',').sort().join() === actual.split(',').sort().join()) {
		return true;
	}
	const hasSameItems = wanted.split(',').length === actual.split(',').length;
	const loopbacks = ['127.0.0.1', '[::1]'].map(each => wanted.replaceAll('<loopback address>', each));
	const isEverywhere =
		wanted.includes('<node address>') && /0\.0\.0\.0|\[::\]/.test(actual.replace(/\d0\.0\.0\.0/g, ''));
	return hasSameItems && !isEverywhere && loopbacks.some(each => canBe(each, normalizedValue(component, flag, actual)));
}

function isOfNode({ flag, text = '' }: WrittenFlag, all: readonly WrittenFlag[]): boolean {
	const address = all.find(each => each.flag === 'advertise-address')?.text;
	const isShared = (item: string): boolean =>
		/^(?:https?:\/\/)?(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[?::1?\]?)(?::\d+)?$/.test(item);
	if (flag.includes('advertise')) {
		return true;
	}
	const isAddress = /bind-address$|listen-.*urls$/.test(flag);
	return isAddress ? !text.split(',').every(isShared) : address !== undefined && text.includes(address);
}

function findLostVolumes(manifest: Site, container: Site, { name: component, volumes }: StaticPod): LostSetting[] {
	const isSame = (wanted: Value, actual: Value): boolean =>
		(wanted.isUnknown ?? actual.isUnknown) === true || cleanPath(wanted.text) === cleanPath(actual.text);
	return readMounts(manifest, container).flatMap(
		({ name, site, hostPath, mountPath, isReadOnly, pathType }): LostSetting[] => {
			const there = volumes.filter(each => isSame(each.mountPath, mountPath));
			const isOfRelease = /^(?:flexvolume-dir|etc-pki(?:-ca-trust|-tls-certs)?)$/.test(name);
			// An item that a template can leave out has no path.
			if (isOfRelease || there.some(each => isSame(each.hostPath, hostPath))) {
				return [];
			}
			const item = {
				name,
				hostPath: hostPath.text,
				mountPath: mountPath.text,
				readOnly: isReadOnly,
				...(pathType !== undefined && { pathType }),
			};
			const replaced = there[0] ?? volumes.find(each => each.name === name);
			const isPlain = /^[^<]/.test(hostPath.text) && !fieldAt(site, 'subPath');
			return [
				{
					component,
					kind: 'volume',
					name,
					site: (replaced ? hostPath : mountPath).sites[0] ?? site,
					replacement: replaced?.hostPath.text,
					items: hostPath.isUnknown || replaced?.site || hasSecret(JSON.stringify(item)) ? [] : [item],
					needsPatch: component === 'etcd' || !isPlain,
				},
			];
		},
	);
}

export function describeLoss({ component, kind, name, replacement }: LostSetting): string {
	const setting = kind === 'flag' ? `--${name}` : t('the volume "{0}"', name);
	return replacement === undefined
		? t('The next kubeadm upgrade removes {0} from {1}.', setting, component)
		: t('The next kubeadm upgrade sets {0} of {1} to {2}.', setting, component, replacement);
}
