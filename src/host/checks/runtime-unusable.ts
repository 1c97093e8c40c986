import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { runtimes } from '../../model/dependencies/programs.ts';
import { hostCheck } from '../analysis/fault.ts';
import { explainLastRun } from '../analysis/last-log.ts';
import { componentIn, placeIn } from '../analysis/machine.ts';
import { byHand, readLog } from '../analysis/steps.ts';

/** The time that a runtime may need to create its socket. */
const startMs = 3000;

/** The kubelet starts no pod without the CRI of the container runtime. The containerd package of Docker turns it off. */
export default hostCheck({
	id: 'host/runtime-unusable',
	title: 'Kubelet cannot use the container runtime',
	remedy: 'Turn on the CRI of the runtime, and give the kubelet its socket.',
	severity: 'error',
	layer: 'runtime',
	reads: ['runtime'],
	*faults(machine) {
		const { name, state } = machine;
		const [service, kubelet] = [componentIn(state, ...runtimes), componentIn(state, 'kubelet')];
		const { runtime } = state;
		if (!runtime || !kubelet) {
			return;
		}
		if (service && runtime.cri === 'missing') {
			// The lists of all files that containerd imports add up.
			const disabling = state.files.filter(({ text }) => /^ *disabled_plugins *= *\[[^\]]{0,500}cri["']/m.test(text));
			const place = placeIn(service, { ...state, files: disabling }, 'disabled_plugins');
			const isDisabled = disabling.length > 0;
			const logged = explainLastRun(service, state).reasons.find(({ id }) => id === 'runtime-cri-not-loaded');
			const quoted =
				logged?.line
					.replace(/^.*?(?=invalid |failed to create|unable to load)/s, '')
					.match(/"[^"\s]+"|`[^`]+`/g)
					?.map(word => word.replaceAll('`', '')) ?? [];
			yield {
				message: t('{0} on {1} is running, but does not serve the CRI.', service.component, name),
				because: isDisabled
					? t('the CRI is disabled in the configuration of {0}', service.component)
					: (logged?.because ?? t('the CRI plugin of {0} did not load', service.component)),
				evidence: runtime.detail ? [wholeMessage(runtime.detail)] : [],
				place: isDisabled ? place : placeIn(service, state, ...quoted),
				breaks: [service],
				steps: [
					isDisabled
						? byHand(machine, t('Remove "cri" from disabled_plugins.'))
						: readLog(service, machine, t('Correct the setting that the line "failed to load plugin" names.')),
				],
			};
		} else if (!runtime.hasSocket && state.isRoot && (!service || hasStarted(service.process, state.now))) {
			yield {
				message: t('The socket {0} of the container runtime does not exist on {1}.', runtime.socket, name),
				because: t('the kubelet uses the socket {0}, which does not exist', runtime.socket),
				evidence: [service ? t('{0} is running.', service.component) : t('No container runtime was found.')],
				place: placeIn(kubelet, state, runtime.socket),
				breaks: [kubelet],
				steps: [byHand(machine, t('Give the kubelet the socket of the container runtime of this host.'))],
			};
		}
	},
});

function hasStarted(process: { readonly startedAt: number } | undefined, now: number): boolean {
	return process !== undefined && now - process.startedAt > startMs;
}
