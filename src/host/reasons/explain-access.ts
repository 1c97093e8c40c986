import { t } from '../../base/localize.ts';
import type { LogReason } from '../../logs/explain.ts';
import type { Step } from '../../model/action.ts';
import type { HostComponent } from '../../model/host.ts';
import { filesOf, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';

/** For a unit that names its user, and may not use a file or its data directory. */
export function changeOwner({ id, path }: LogReason, one: HostComponent, machine: Machine): Step[] {
	const units = filesOf(one, machine.state).filter(({ use }) => use === 'unit');
	const user = [
		...units
			.map(({ text }) => text)
			.join('\n')
			.matchAll(/^User=([\w.-]*)/gm),
	].at(-1)?.[1];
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
