import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import { mayForceNewCluster } from '../../model/flags.ts';
import type { HostState } from '../../model/host.ts';
import { etcdFlagsOf, isRancherSettingOn } from '../../model/rancher.ts';
import { isChildOfRke2 } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import type { HostExplanation } from '../reasons/explanation.ts';
import { dropInPrefix } from '../systemd-unit.ts';

/** The same words and commands, for a person. */
export function withoutChanges(steps: readonly Step[]): Step[] {
	return steps.map(({ changes: _changes, isPartOfChange: _isPartOfChange, ...step }) => step);
}

/** Leaves changes to a machine to a person where no plan can make them, or where they would start a member that must stay stopped. */
export function keepSafeChanges(explanation: HostExplanation): HostExplanation {
	const { machine, components, steps } = explanation;
	const { state } = machine;
	const changes = steps.flatMap(step => step.changes ?? []).filter(change => change.kind !== 'edit-file');
	if (changes.length === 0) {
		return explanation;
	}
	const isResumed = changes.every(change => change.kind === 'run-service' && change.action === 'resume');
	const hasMember = components.some(
		({ component, process }, index) => ['etcd', 'k3s', 'rke2'].includes(component) && (index === 0 || !process),
	);
	const hold = hasMember && !isResumed ? findHold(state) : undefined;
	if (hold !== undefined) {
		return { ...explanation, steps: [byHand(machine, hold), ...withoutChanges(steps)] };
	}
	const [first] = components;
	const isOfRke2 = first !== undefined && isChildOfRke2(first, state) && !isResumed;
	return state.isSaved || isOfRke2 ? { ...explanation, steps: withoutChanges(steps) } : explanation;
}

/** What a person must do before the member of this host starts. A plan also compares its data with the cluster. */
function findHold(state: HostState): string | undefined {
	const { files, rancher } = state;
	// The drop-in with which a member has joined is harmless.
	const ofPlan = files.find(({ path }) => path.includes(`.d/${dropInPrefix}`) && !path.endsWith('-join.conf'));
	if (ofPlan) {
		return t('A recovery holds this member with {0}. Finish the recovery, and skip the next steps.', ofPlan.path);
	}
	const isForcing = rancher ? isRancherSettingOn(rancher, 'cluster-reset') : mayForceNewCluster(etcdFlagsOf(state));
	const setting = rancher ? 'cluster-reset' : 'force-new-cluster';
	return isForcing ? t('Remove {0} from its settings. A start with it removes all other members.', setting) : undefined;
}
