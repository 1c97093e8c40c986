import type { RenderedComponent } from '../../../config/kubeadm/rendered.ts';
import { memoize } from '../../../base/memoize.ts';
import { nearest } from '../../../base/nearest.ts';
import type { FileChange } from '../../../model/changes/file-change.ts';
import type { FileErrors } from '../../../model/derived-facts.ts';
import type { Member } from '../../../model/facts.ts';
import type { HostComponent, HostState } from '../../../model/host.ts';
import { conditionOf, findHistory } from '../../analysis/condition.ts';
import { filesOf, type Machine } from '../../analysis/machine.ts';
import type { FileSetting } from '../settings/file-setting.ts';
import { readFileSettings } from '../settings/read-settings.ts';

/** What the rest of the diagnosis knows about the right values. */
export interface Knowledge {
	readonly machines: readonly Machine[];
	readonly lint: FileErrors | undefined;
	/** As members with a leader list them; empty without quorum. */
	readonly members: readonly Member[];
	/** The static pod that kubeadm writes for this cluster, with only the flags whose values are known. */
	findKubeadmPod(machine: Machine, component: string): RenderedComponent | undefined;
}

/** The component whose files are examined. */
export interface Subject extends Knowledge {
	readonly machine: Machine;
	readonly one: HostComponent;
	readonly settings: readonly OwnSetting[];
}

export interface OwnSetting extends FileSetting {
	readonly path: string;
}

/** A value that a setting should have. */
export interface KnownValue {
	readonly key: string;
	readonly value: string;
	readonly origin: FileChange['origin'];
	/** The setting of another node, which shows where a missing one goes. */
	readonly model?: OwnSetting;
	/** Other values are also right, so it only corrects a misspelling. */
	readonly isOnlyUsual?: true;
}

export const listSettings = memoize((one: HostComponent, state: HostState): OwnSetting[] =>
	filesOf(one, state)
		.filter(({ path, use }) => use !== 'manifest' || path === one.manifests[0])
		.flatMap(({ path, text }) => readFileSettings(path, text, one.component).map(each => ({ ...each, path }))),
);

export function findValue({ settings }: Pick<Subject, 'settings'>, key: string): string | undefined {
	return settings.findLast(each => each.key === key)?.value;
}

/** Quorum default. */
const recentEditMs = 86_400_000;

export function isRecentlyEdited(path: string, { files, now }: HostState): boolean {
	return files.some(file => file.path === path && now - file.modifiedAt < recentEditMs);
}

/** A process that has just started can be one of many that end at once. */
const shortRunMs = 10_000;

/** Whether the program does not even stay running. */
export function exits(one: HostComponent, state: HostState): boolean {
	const { process, unit } = one;
	if (!process || findHistory(one, state).state === 'crash-loop') {
		return true;
	}
	const hasRestarted = (unit?.restarts ?? one.log?.attempt ?? 0) > 0;
	return hasRestarted && state.now - process.startedAt < shortRunMs && conditionOf(one, state) !== 'works';
}

/** The one of `names` that differs by one typing error. Another digit is another node, port or version. */
export function findMisspelled(written: string, names: Iterable<string>): string | undefined {
	const digitsOf = (text: string): string => text.replace(/\D/g, '');
	const alike = [...new Set(names)].filter(name => digitsOf(name) === digitsOf(written));
	const near = alike.filter(name => nearest(written, [name], 1) !== undefined);
	return written.length > 1 && near.length === 1 && !alike.includes(written) ? near[0] : undefined;
}

/** Each node has its own value, whatever its name and address. */
export const ownByNature =
	/^(?:--)?(?:name|initial-cluster(?:-state)?|cluster-init|server|node-(?:name|label|labels|taint)|register-with-taints|provider-?id)$/i;

/** The address of the host that its configuration uses. None if it uses several, or only one that the host has lost. */
export const findMainAddress = memoize((state: HostState): string | undefined => {
	const words = new Set(state.files.flatMap(({ text }) => text.split(/[^\d.]+/)));
	const used = state.addresses.filter(address => words.has(address) && !address.startsWith('127.'));
	return used.length === 1 ? used[0] : undefined;
});
