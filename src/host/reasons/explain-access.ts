import { isInside } from '../../base/host-paths.ts';
import { t } from '../../base/localize.ts';
import type { LogExplanation, LogReason } from '../../logs/explain.ts';
import { namesOf } from '../../base/name-list.ts';
import { nameFault } from '../../logs/fault-names.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import type { Step } from '../../model/action.ts';
import type { DeniedPath, HostComponent } from '../../model/host.ts';
import { findUnitSetting, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { grantAccess } from '../changes/grant-access.ts';
import { stepsOfMachineChanges } from '../changes/machine-steps.ts';
import { componentFails, type Reason } from './explanation.ts';

/** For a service whose user lacks access to its files by their owner and mode, if its failure fits that. */
export function explainDenied(one: HostComponent, machine: Machine, log: LogExplanation): Reason | undefined {
	const { name, state } = machine;
	const access = state.access?.find(({ component }) => component === one.component);
	const errors = [...log.reasons.map(({ line }) => line), log.lastError];
	const line = errors.find(error => error?.includes('permission denied'));
	// etcd takes a folder that it cannot list for an empty one, and logs no denial.
	const hidesData = access?.denied.some(
		({ path, mode }) => mode.startsWith('d') && isInside(path, `${state.etcdData?.path}/member`),
	);
	const changes = access && (line !== undefined || hidesData) ? grantAccess(access, machine) : [];
	if (!access || changes.length === 0) {
		return undefined;
	}
	const { user, denied } = access;
	const paths = denied.map(({ path }) => path);
	// A folder stands for what is in it.
	const outer = denied.filter(({ path }) => paths.every(other => other === path || !isInside(path, other)));
	const describe = ({ path, owner, group, mode }: DeniedPath): string =>
		t('{0} on {1} belongs to {2}, with the mode {3}.', path, name, `${owner}:${group}`, mode);
	return {
		...componentFails(),
		...nameFault({ id: 'permission' }),
		layer: 'setup',
		because: t('the user {0} has no permission for {1}', user, namesOf(outer.map(({ path }) => path))),
		evidence: [...outer.slice(0, maxQuoted).map(describe), ...(line === undefined ? [] : [quoteLine(line)])],
		isConfirmed: true,
		steps: stepsOfMachineChanges(changes, machine),
	};
}

const maxQuoted = 2;

/** For a unit that names its user, if the owners were not read or a person must judge them. */
export function changeOwner({ id, path }: LogReason, one: HostComponent, machine: Machine): Step[] {
	const user = findUnitSetting(one, machine.state, 'User');
	const data = one.component === 'etcd' ? machine.state.etcdData?.path : undefined;
	const isData = data !== undefined && (id === 'etcd-data-permission' || path?.startsWith(`${data}/`) === true);
	const target = isData ? data : path;
	if (!/(?:^etcd-data-|\/)permission$/.test(id) || !user || user === 'root' || !target?.startsWith('/')) {
		return [];
	}
	const text = t(
		'If {0} belongs to another user, and only {1} uses it, give it to the user {2}.',
		target,
		one.component,
		user,
	);
	return [
		byHand(machine, t('Show the owners and permissions along the path.'), ['namei', '-l', target]),
		byHand(machine, text, ['chown', ...(isData ? ['-R', '-H'] : []), user, target]),
	];
}
