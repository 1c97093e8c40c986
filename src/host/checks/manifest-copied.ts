import { t } from '../../base/localize.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { hostCheck } from '../analysis/fault.ts';
import { placeOfFlag, podsOf } from '../analysis/machine.ts';
import { byHand, interruptingEtcd, run, starting } from '../analysis/steps.ts';
import { folderOf } from '../paths.ts';

/** The kubelet reads every file in its manifest folder, also a backup, and runs only one of the pods with the same name. */
export default hostCheck({
	id: 'host/manifest-copied',
	title: 'Manifest folder contains a copy of a manifest',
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
			const target = `${folderOf(folderOf(original))}/manifest-copies-${state.now}`;
			const move = run(
				machine,
				t('Move the copy out of the manifest folder.'),
				['mkdir', '-m', '700', '-p', target],
				['mv', '-n', '--', ...copies, target],
			);
			const restart = starting(
				run(machine, t('Restart the kubelet, so that it reads the folder again.'), ['systemctl', 'restart', 'kubelet']),
			);
			const warning = t('The kubelet then restarts {0} with {1}. Check that file first.', pod.component, original);
			const hasVote = pod.component === 'etcd' && pod.process !== undefined;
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
				steps: [
					...(hasVote
						? [
								byHand(
									machine,
									t('Continue only while the cluster tolerates a failure, or at a time when it may pause.'),
								),
							]
						: []),
					{ ...(hasVote ? interruptingEtcd(move) : move), warning },
					// K3s and RKE2 have no unit for it.
					...(state.rancher ? [] : [restart]),
				],
			};
		}
	},
});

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
