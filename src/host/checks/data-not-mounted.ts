import { t } from '../../base/localize.ts';
import type { Step } from '../../model/action.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { isAlone, isDataNew } from '../analysis/founded.ts';
import { componentIn, placeOfData, type Machine } from '../analysis/machine.ts';
import { byHand, run, starting, unitOf } from '../analysis/steps.ts';

type Folder = NonNullable<HostState['etcdData']>;
type Mount = NonNullable<Folder['missingMount']>;

/** If the disk of etcd fails to mount, etcd uses the bare mount point. A single member then starts a healthy, empty cluster. */
export default hostCheck({
	id: 'host/data-not-mounted',
	title: 'etcd disk is not mounted',
	remedy:
		'Find out whether that disk has the data. Do not mount it while etcd runs. If it is no longer used, remove its entry: a later mount would hide the present data.',
	severity: 'warning',
	layer: 'host',
	reads: ['data'],
	*faults(machine) {
		const { state } = machine;
		const { etcdData: folder } = state;
		const server = componentIn(state, 'etcd') ?? componentIn(state, 'k3s', 'rke2');
		// In a container or a chroot, the root need not be among the mounts.
		if (server && folder?.missingMount && folder.missingMount.point !== '/') {
			yield explainMissingMount(folder.missingMount, folder, server, machine);
		}
	},
});

function explainMissingMount(mount: Mount, folder: Folder, server: HostComponent, machine: Machine): Fault {
	const { name, state } = machine;
	const { point, unit } = mount;
	const found = {
		message:
			unit === undefined
				? t('{0} on {1} is in /etc/fstab, but is not mounted.', point, name)
				: t('{0} on {1} has the mount unit {2}, but is not mounted.', point, name, unit),
		place: placeOfData(server, state),
	};
	const steps = listSteps(mount, folder, server, machine);
	if (isDataNew(state) && isAlone(server, state)) {
		return {
			...found,
			severity: 'error',
			effect: t('The keys of the cluster are missing on {0}', name),
			because: t('etcd started empty while {0} was not mounted', point),
			explains: ['host/data-new', 'etcd/single-member', 'etcd/member-lists-differ'],
			steps,
		};
	}
	// A folder with older data can be the one in use, beside an entry that is left over.
	return folder.databaseBytes === undefined || isDataNew(state)
		? { ...found, because: t('its disk {0} is not mounted', point), breaks: [server], steps }
		: found;
}

/** The mount only hides what etcd wrote without its disk, and the copy keeps that within reach. */
function listSteps(
	{ point, unit }: Mount,
	{ path, databaseBytes }: Folder,
	server: HostComponent,
	machine: Machine,
): Step[] {
	const service = server.supervisor === 'service' ? unitOf(server) : undefined;
	const stop = service
		? run(machine, t('Stop {0}.', service), ['systemctl', 'stop', service])
		: byHand(
				machine,
				t('Stop etcd: move its manifest out of the manifest folder, and wait until its process has ended.'),
			);
	const start = service
		? run(machine, t('Start {0}.', service), ['systemctl', 'start', '--no-block', service])
		: byHand(machine, t('Put the manifest of etcd back.'));
	const copy = ['cp', '-a', path, `${point}.before-mount`];
	return [
		stop,
		...(databaseBytes === undefined ? [] : [run(machine, t('Keep a copy of what etcd wrote without its disk.'), copy)]),
		run(
			machine,
			t('Mount the disk. Continue only if it has the database.'),
			unit === undefined ? ['mount', point] : ['systemctl', 'start', unit],
			['ls', '-l', `${path}/member/snap/db`],
		),
		starting(start),
		byHand(
			machine,
			t(
				'Add `RequiresMountsFor={0}` to the unit of {1}, so that it never starts without the disk.',
				point,
				service ?? 'kubelet',
			),
		),
	];
}
