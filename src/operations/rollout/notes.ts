import { t } from '../../base/localize.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { flagFieldsOf } from '../../config/schema/flags/kubernetes-flags.ts';
import type { NodeFlag } from '../../config/upgrade/keep-hand-flags.ts';
import { componentIn, type Machine } from '../../host/analysis/machine.ts';
import type { SettingChange } from './setting-change.ts';
import type { AllowedChanges } from './refusals.ts';
import { readSettings } from './settings.ts';

/** What a rollout finds in one file of a node. */
export interface MergedFile extends AllowedChanges {
	readonly machine: Machine;
	readonly component: string;
	readonly path: string;
	/** The keys of the settings that go because the file no longer has them. */
	readonly leftOut: readonly string[];
	/** The flags that stay although kubeadm would not write them. */
	readonly handFlags: readonly Pick<NodeFlag, 'name' | 'value'>[];
}

/** One for all nodes that have the same value. */
export function listHandFlags(files: readonly MergedFile[]): NodeFlag[] {
	const all = files.flatMap(({ machine, component, handFlags }) =>
		handFlags.map(flag => ({ ...flag, component, hosts: [machine.name] })),
	);
	const groups = Map.groupBy(all, ({ component, name, value }) => JSON.stringify([component, name, value]));
	return [...groups.values()].flatMap(([first, ...rest]) =>
		first ? [{ ...first, hosts: [first, ...rest].flatMap(({ hosts }) => hosts) }] : [],
	);
}

export function listWarnings(files: readonly MergedFile[]): string[] {
	const removed = describeEach(
		files,
		({ leftOut }) => leftOut,
		(component, hosts, keys) =>
			t(
				'The file leaves out settings that the cluster has, so {0} on {1} loses them: {2}. To keep one, add it to the file.',
				component,
				hosts,
				keys,
			),
	);
	const overridden = describeEach(files, listOverridden, (_component, hosts, keys) =>
		t('A flag or a drop-in of the kubelet on {0} overrides {1}. Remove it there.', hosts, keys),
	);
	return [...removed, ...overridden];
}

/** What the diffs do not show. Values are left out, because they can be secrets. */
export function listNotes(files: readonly MergedFile[]): string[] {
	const keysWith = (reason: SettingChange['reason']) => (file: MergedFile) =>
		file.changes.filter(change => change.reason === reason).map(({ key }) => key);
	return [
		...describeEach(
			files,
			({ handFlags }) => handFlags.map(({ name }) => `--${name}`),
			(component, hosts, keys) =>
				t(
					'Set by hand or by a patch, and left as it is: {0} of {1} on {2}. The next upgrade can drop it. If all nodes need it, add it to extraArgs.',
					keys,
					component,
					hosts,
				),
		),
		...describeEach(files, keysWith('replaced'), (component, hosts, keys) =>
			t('The file replaces a value that was set by hand or by a patch: {0} of {1} on {2}.', keys, component, hosts),
		),
		...describeEach(files, keysWith('missed'), (component, hosts, keys) =>
			t('Already configured, but not running until now: {0} of {1} on {2}.', keys, component, hosts),
		),
		...describeEach(
			files,
			({ skipped }) => skipped,
			(component, hosts, keys) =>
				t(
					'Configured, but not running, and left as it is: {0} of {1} on {2}. It could weaken security or harm the cluster. If you want it, edit the file on the node.',
					keys,
					component,
					hosts,
				),
		),
	];
}

/** One sentence for the nodes on which a component has the same keys. */
function describeEach(
	files: readonly MergedFile[],
	listKeys: (file: MergedFile) => readonly string[],
	describe: (component: string, hosts: string, keys: string) => string,
): string[] {
	const concerned = files.filter(file => listKeys(file).length > 0);
	const groups = Map.groupBy(concerned, file => JSON.stringify([file.component, listKeys(file)]));
	return [...groups.values()].flatMap(([first, ...rest]) => {
		const hosts = [first, ...rest].flatMap(file => file?.machine.name ?? []);
		return first ? [describe(first.component, namesOf(hosts), allNamesOf(listKeys(first)))] : [];
	});
}

function listOverridden({ machine: { state }, component, path, changes }: MergedFile): string[] {
	if (component !== 'kubelet') {
		return [];
	}
	const { flags = {} } = componentIn(state, component) ?? {};
	const ofFlags = flagFieldsOf('kubelet').flatMap(({ flag, field }) => (flag in flags ? `${field}.` : []));
	const dropIns = state.files
		.filter(file => file.use === 'kubelet-config' && file.path !== path)
		.map(({ text }) => readSettings(text, component));
	return changes
		.map(({ key }) => key)
		.filter(key => ofFlags.some(field => `${key}.`.startsWith(field)) || dropIns.some(each => each.has(key)));
}
