import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { isSecuritySetting } from '../../procedures/security-settings.ts';
import { hostCheck } from '../analysis/fault.ts';
import { placeOfFlag, podsOf, type Machine } from '../analysis/machine.ts';
import { byHand, interruptingEtcd } from '../analysis/steps.ts';
import { withoutChanges } from '../changes/allow-changes.ts';
import { stepsOfMachineChanges } from '../changes/machine-steps.ts';
import { folderOf } from '../paths.ts';

/** The kubelet reads every file in its manifest folder, also a backup, and runs only one of the pods with the same name. */
export default hostCheck({
	id: 'host/manifest-copied',
	title: 'Stray copy in the manifest folder',
	remedy: 'Move the copy out of the manifest folder. Another extension does not hide it.',
	severity: 'warning',
	layer: 'setup',
	reads: ['files'],
	*faults(machine) {
		const { name, state } = machine;
		for (const pod of podsOf(state).filter(({ manifests }) => manifests.length > 1)) {
			const [original = '', ...copies] = pod.manifests;
			const list = copies.join(', ');
			const message = t('{0} on {1} defines the same pod as {2}.', list, name, original);
			const flag = differingFlag(pod);
			if (flag === undefined && (pod.process || isSame(pod, state))) {
				yield { message };
				continue;
			}
			yield {
				message,
				severity: 'error',
				because: pod.process
					? t('the kubelet runs the copy {0}', list)
					: t('the kubelet also reads the copy {0}', list),
				evidence: flag === undefined ? [] : [t('The running process and the manifest differ in --{0}.', flag)],
				place: flag === undefined ? undefined : placeOfFlag(pod, state, flag),
				breaks: [pod],
				effect: t('Changes to {0} on {1} have no effect', original.replace(/^.*\//, ''), name),
				explains: ['kubernetes/static-pod-file-differs'],
				steps: moveCopies(pod, machine),
			};
		}
	},
});

function moveCopies(pod: HostComponent, machine: Machine): Step[] {
	const { name, state } = machine;
	const [original = '', ...paths] = pod.manifests;
	const into = `${folderOf(folderOf(original))}/manifest-copies-${state.now}`;
	// K3s and RKE2 have no unit for the kubelet.
	const components = state.rancher ? [] : [pod.component];
	const hasVote = pod.component === 'etcd' && pod.process !== undefined;
	const warning = t('The kubelet then restarts {0} with {1}. Check that file first.', pod.component, original);
	const change = { kind: 'move-manifests', host: name, components, paths, into } as const;
	const steps = stepsOfMachineChanges([change], machine).map((step, index) =>
		index === 0 ? { ...(hasVote ? interruptingEtcd(step) : step), warning } : step,
	);
	if (!state.rancher && isHarmlessSwitch(pod, state)) {
		return steps;
	}
	const text = t('Continue only while the cluster tolerates a failure, or at a time when it may pause.');
	return [...(hasVote ? [byHand(machine, text)] : []), ...withoutChanges(steps)];
}

/** With another version, other data or other keys, the copy could not bring the old state back. */
const lastingSetting =
	/^(?:image|(?:mount|sub)?path|(?:etcd_)?(?:data|wal)[-_]dir|(?:etcd_)?(?:initial|force)[-_].*|config-file|etcd-(?:prefix|servers)|service-(?:cluster-ip-range|account-.*)|encryption-.*|.*ca-?file|cluster-signing-.*)$/i;

/** Whether the original differs from its copies in nothing that lasts, and in no protection. */
function isHarmlessSwitch({ manifests }: HostComponent, { files }: HostState): boolean {
	const [original = [], ...copies] = manifests.map(path =>
		(files.find(file => file.path === path)?.text ?? '').split('\n').map(line => line.replace(/^[\s"'-]+/, '').trim()),
	);
	const listNames = (lines: readonly string[], others: readonly string[]): string[] =>
		lines.filter(line => !others.includes(line)).map(line => /^(?:name: (?=ETCD_))?([\w-]*)/.exec(line)?.[1] ?? '');
	return copies.every(copy => {
		const differing = [...listNames(copy, original), ...listNames(original, copy)];
		return differing.every(name => !lastingSetting.test(name) && !isSecuritySetting(name));
	});
}

/** Values with a variable or a secret cannot be compared. */
function differingFlag({ flags, process }: HostComponent): string | undefined {
	const running = process?.flags ?? {};
	const isOpaque = (value = ''): boolean => /\$\(|^\(removed/.test(value);
	return Object.keys(running).length === 0
		? undefined
		: Object.keys({ ...flags, ...running }).find(
				flag => flags[flag] !== running[flag] && !(isOpaque(flags[flag]) && running[flag] !== undefined),
			);
}

function isSame({ manifests }: HostComponent, { files }: HostState): boolean {
	return new Set(files.filter(({ path }) => manifests.includes(path)).map(({ text }) => text)).size === 1;
}
