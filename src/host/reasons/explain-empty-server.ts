import { t } from '../../base/localize.ts';
import type { ManualStep } from '../../model/action.ts';
import type { HostComponent } from '../../model/host.ts';
import { isEmptyServer, type Machine } from '../analysis/machine.ts';
import { byHand, findFormerData } from '../analysis/steps.ts';
import { dataMissing, type HostExplanation, type Reason } from './explanation.ts';
import { startsProgram } from '../../procedures/intent.ts';

/** For a server of K3s or RKE2 that is stopped and has no data. One that keeps exiting has another reason. */
export function explainEmptyServer(one: HostComponent, machine: Machine): Reason | undefined {
	const { name, state } = machine;
	if (one.component !== state.distribution || one.unit?.active === 'activating' || !isEmptyServer(state)) {
		return undefined;
	}
	const folder = `${one.flags['data-dir']}/server/db`;
	const hasEtcd = state.etcdData !== undefined;
	const restore = t(
		'Restore {0} from a backup, with the token of this server. If this is a new cluster, or no backup is left, start the service.',
		folder,
	);
	return {
		...dataMissing(),
		key: 'data',
		layer: 'etcd',
		because: t('the data in {0} is missing', folder),
		evidence: [t('{0} has no database in {1}.', name, folder)],
		needsReplacement: hasEtcd,
		beforeReplacement: [keepStopped(machine), findFormerData(machine)],
		steps: [keepStopped(machine), byHand(machine, restore)],
	};
}

/** Whatever else is wrong with such a server, its fix does not start it. */
export function withoutEmptyStart(explanation: HostExplanation): HostExplanation {
	const { machine, steps } = explanation;
	return isEmptyServer(machine.state) && steps.some(startsProgram)
		? { ...explanation, steps: [keepStopped(machine), ...steps.filter(step => !startsProgram(step))] }
		: explanation;
}

function keepStopped(machine: Machine): ManualStep {
	const { name, state } = machine;
	return byHand(
		machine,
		state.rancher?.nextStart === 'starts-empty'
			? t('Do not start {0} as it is. Without data and without `server`, it starts a new, empty cluster.', name)
			: t('Do not start {0} as it is. Without data, it can only join a cluster that has quorum.', name),
	);
}
