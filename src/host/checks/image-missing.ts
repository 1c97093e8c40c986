import { t } from '../../base/localize.ts';
import type { LogReason } from '../../logs/explain.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import { runtimes } from '../../model/dependencies/programs.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { conditionOf } from '../analysis/condition.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { explainLastRun } from '../analysis/last-log.ts';
import { agentOf, componentIn, placeIn, podsOf, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';

/** The kubelet deletes unused images when the disk fills. A pod does not start if its image or the sandbox image then cannot be pulled. */
export default hostCheck({
	id: 'host/image-missing',
	title: 'Static pod image is not on the node',
	remedy: 'Correct the name of the image, make the registry reachable, or import the image from another node.',
	severity: 'warning',
	layer: 'setup',
	reads: ['images'],
	*faults(machine) {
		const { state } = machine;
		const { images, sandboxImage } = state.runtime ?? {};
		const stopped = podsOf(state).filter(({ process }) => !process);
		const isMissing = (image: string | undefined): image is string =>
			// A list of names does not show digests.
			image !== undefined && !image.includes('@') && images?.every(each => !isSameImage(each, image)) === true;
		if (stopped.length > 0 && isMissing(sandboxImage)) {
			yield missing(sandboxImage, componentIn(state, ...runtimes), stopped, machine);
		}
		for (const pod of stopped) {
			if (isMissing(pod.image)) {
				yield missing(pod.image, pod, [pod], machine);
			}
		}
	},
});

function isSameImage(listed: string, image: string): boolean {
	const tagged = /:[^/]+$/.test(image) ? image : `${image}:latest`;
	return listed === tagged || listed.endsWith(`/${tagged}`);
}

function missing(
	image: string,
	owner: HostComponent | undefined,
	pods: readonly HostComponent[],
	machine: Machine,
): Fault {
	const { name, state } = machine;
	const pull = failedPull(image, state);
	const text = t(
		'Check the name {0}. If it is right, make the registry reachable from this node, or import the image from another node.',
		image,
	);
	return {
		message: t('The image {0} is not on {1}.', image, name),
		because: pull?.because ?? t('the image {0} is not on the node', image),
		evidence: pull ? [quoteLine(pull.line)] : [],
		// Of the files of containerd, the last one wins.
		place: owner && placeIn(owner, { ...state, files: state.files.toReversed() }, image),
		// Otherwise, the pull may be in progress, or was never tried.
		breaks: pods.filter(pod => pull !== undefined || (agentOf(state)?.process && conditionOf(pod, state) === 'down')),
		steps: [byHand(machine, text), ...(pull?.steps(installationOfHost(state)) ?? [])],
	};
}

function failedPull(image: string, state: HostState): LogReason | undefined {
	const agent = agentOf(state);
	const lines = agent?.log?.lines.filter(line => line.includes(image)) ?? [];
	const about = agent?.log && { ...agent, log: { ...agent.log, lines } };
	return about && explainLastRun(about, state).reasons.find(({ isSymptom }) => !isSymptom);
}
