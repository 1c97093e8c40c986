import { t } from '../../base/localize.ts';
import { compareVersions, parseVersion } from '../../base/version.ts';
import type { Proposal } from '../../model/finding.ts';
import type { Fix, FixEdit } from '../../model/fix.ts';
import { fieldAt, scalarOf } from '../analysis/config-tree.ts';
import { imageVersion } from '../parse/description.ts';
import type { ParsedFile } from '../parse/index.ts';
import { settingOf } from '../schema/components.ts';
import { etcdFlagNames, flagStatus } from '../schema/etcd/etcd-flags.ts';
import { gateOf } from '../schema/etcd/etcd-gates.ts';
import { lastPathOf, setEdits, typed } from '../schema/fixes/set-edits.ts';
import { addSetting, removeSetting } from '../schema/fixes/setting-fix.ts';
import type { Component, Setting } from '../schema/settings.ts';
import { switchOf } from '../analysis/go-scalar.ts';
import { goDuration } from '../../base/formats/go-duration.ts';
import { goNumber } from '../../base/formats/go-values.ts';

/** A component in a file. */
export interface Concerned {
	readonly file: ParsedFile;
	readonly component: Component;
}

type Pair = readonly [flag: string, value: string];
type Edits = readonly FixEdit[] | undefined;

/** Whether the file of a component already has what is proposed. */
export function hasProposal(component: Component, proposal: Proposal): boolean {
	const { accepted, remove = [], version } = proposal;
	if (accepted) {
		const text = settingOf(component, accepted.flag)?.text ?? '';
		// The limits of a duration only tell zero from more.
		const value = goNumber(text) ?? goDuration(text) ?? NaN;
		return value >= accepted.min && value <= (accepted.max ?? Infinity);
	}
	if (version) {
		const [own, to] = [imageVersion(imageOf(component)) ?? '', version.to].map(text => parseVersion(text));
		return own !== undefined && to !== undefined && compareVersions(own, to) >= 0;
	}
	// A file that leaves flags to others never had to contain the one to remove.
	const isRemoved = remove.every(flag => !component.isPartial && !isOn(settingOf(component, flag)));
	return isRemoved && missingIn(component, proposal).length === 0;
}

/**
 * The whole proposal for one component, or nothing. `mayAdd` is false for a flag that another file of the process can set:
 * etcd does not start with both a flag and its variable.
 */
export function proposalFix(
	{ component, file }: Concerned,
	proposal: Proposal,
	mayAdd: (flag: string) => boolean,
): Fix | undefined {
	const pairs = missingIn(component, proposal);
	const added = pairs.filter(([flag]) => !settingOf(component, flag));
	const flags = Object.keys(proposal.flags ?? {});
	if (!flags.every(flag => isAccepted(flag, component, proposal)) || !added.every(([flag]) => mayAdd(flag))) {
		return undefined;
	}
	const removed = component.settings.filter(({ flag }) => proposal.remove?.includes(flag));
	const parts = [
		...pairs.flatMap(([flag, value]) => {
			const own = settingOf(component, flag);
			return own ? [setEdits(component, own, value)] : [];
		}),
		added.length === 0 ? [] : addEdits({ component, file }, added),
		...removed.map(setting => removeSetting('', setting)?.edits),
		proposal.version ? imageEdits(component, proposal.version) : [],
	];
	const edits = parts.flatMap(part => part ?? []);
	return edits.length === 0 || parts.includes(undefined) ? undefined : { title: t('Change File'), edits };
}

/** The running members and the version of the file must all know a flag, and none as deprecated. */
function isAccepted(flag: string, { name, version }: Component, { running = [] }: Proposal): boolean {
	const versions = [version, ...running.map(text => parseVersion(text))].filter(each => each !== undefined);
	return name !== 'etcd' || versions.every(each => flagStatus(flag, each) === 'known');
}

function isOn(setting: Setting | undefined): boolean {
	return setting !== undefined && switchOf(setting.text) !== false;
}

/** The flags that the file must get, with their whole new value. */
function missingIn(component: Component, { flags = {} }: Proposal): Pair[] {
	return Object.entries(flags)
		.flatMap(([flag, value]): Pair[] => (flag === 'feature-gates' ? gatePairs(component, value) : [[flag, value]]))
		.filter(([flag, value]) => {
			const own = settingOf(component, flag);
			return value === 'true' ? !isOn(own) : (own?.text ?? '') !== value;
		});
}

/** Other gates stay. A gate whose former flag is in the file is set there, because etcd refuses both together. */
function gatePairs(component: Component, wanted: string): Pair[] {
	const pairs: Pair[] = [];
	const list = (settingOf(component, 'feature-gates')?.text ?? '').split(',').filter(each => each.trim() !== '');
	for (const entry of wanted.split(',')) {
		const [gate, value = ''] = entry.split('=');
		const former = etcdFlagNames.find(flag => gateOf(flag) === gate && settingOf(component, flag));
		const index = list.findLastIndex(each => each.split('=')[0]?.trim() === gate);
		if (former !== undefined) {
			pairs.push([former, value]);
		} else if (list[index]?.trim() !== entry) {
			list[index === -1 ? list.length : index] = entry;
		}
	}
	return [...pairs, ['feature-gates', list.join(',')]];
}

function addEdits({ component, file }: Concerned, pairs: readonly Pair[]): Edits {
	const document = component.root.document.id;
	if (component.origin === 'etcd-config') {
		return pairs.map(([key, value]) => ({
			document,
			kind: 'insert',
			path: [],
			key,
			value: typed(component, key, value),
		}));
	}
	const beside = component.settings.findLast(({ isInScript, isField }) => !isInScript && !isField);
	if (!beside) {
		return component.origin === 'kubeadm' ? firstArguments({ component, file }, pairs) : undefined;
	}
	const { isApart: _, ...joined } = beside;
	const after = beside.isApart ? { ...joined, whole: { ...beside.whole, path: lastPathOf(beside) } } : beside;
	const parts = pairs.map(([flag, value]) => addSetting('', after, flag, value)?.edits);
	return parts.includes(undefined) ? undefined : parts.flatMap(part => part ?? []);
}

/** `extraArgs` is a map up to kubeadm's v1beta3 and Cluster API's v1beta1, and a list since. */
function firstArguments({ component: { root, home }, file }: Concerned, pairs: readonly Pair[]): Edits {
	const { id: document, apiVersion } = root.document;
	const parent =
		apiVersion === '' ? file.configs.find(({ kind }) => kind.startsWith('cluster-api/Kubeadm')) : undefined;
	const isMap = parent ? /\/v1(?:alpha\d|beta1)$/.test(parent.apiVersion) : /\/v1beta[123]$/.test(apiVersion);
	const value = isMap ? Object.fromEntries(pairs) : pairs.map(([name, each]) => ({ name, value: each }));
	const insert: FixEdit = { document, kind: 'insert', path: home.slice(0, -1), key: String(home.at(-1)), value };
	const empty = fieldAt(root, ...home);
	if (!empty) {
		return [insert];
	}
	const isPlaceholder = empty.node.kind === 'scalar' && empty.node.type !== 'null';
	return isPlaceholder ? undefined : [{ document, kind: 'delete', path: home }, insert];
}

function imageOf({ versionSite }: Component): string {
	return scalarOf(versionSite)?.text ?? '';
}

/** A digest would keep the old image, so such an image is not changed. */
function imageEdits(component: Component, { from, to }: NonNullable<Proposal['version']>): Edits {
	const { root, versionSite } = component;
	const text = imageOf(component);
	if (!versionSite || imageVersion(text) !== from || text.includes('@')) {
		return undefined;
	}
	const at = text.lastIndexOf(from);
	const value = text.slice(0, at) + to + text.slice(at + from.length);
	return [{ document: root.document.id, kind: 'set', path: versionSite.path, value }];
}
