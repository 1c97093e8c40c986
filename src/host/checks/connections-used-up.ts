import { t } from '../../base/localize.ts';
import { etcdFlagsOf } from '../../model/rancher.ts';
import { failedReplies } from '../../model/reply.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, placeIn } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { findPort } from '../connections/targets.ts';

/** etcd keeps these for its own files and its peers. Source: etcd, reservedInternalFDNum in embed/etcd.go */
const reservedFiles = 150;

/** etcd then accepts no new client, and logs nothing. Clients that are connected go on. */
export default hostCheck({
	id: 'host/connections-used-up',
	title: 'etcd has no open files left for new clients',
	remedy: 'Find the client that holds the connections, and make it close them.',
	severity: 'error',
	layer: 'etcd',
	reads: ['processes'],
	lacks(state) {
		const process = componentIn(state, 'etcd')?.process;
		return process && !process.openFiles ? t('The open files of etcd were not counted.') : undefined;
	},
	cluster: {
		uses: ['statuses'],
		// The count includes other files, so it is reached a little before the limit for clients.
		allows: ({ state }, { statuses = [] }) =>
			failedReplies(statuses).some(
				({ memberName, silence }) => memberName === etcdFlagsOf(state)['name'] && silence.stage === 'deadline',
			),
	},
	*faults(machine) {
		const { name, state } = machine;
		const etcd = componentIn(state, 'etcd');
		const files = etcd?.process?.openFiles;
		// etcd does not start with so small a limit, but it can be lowered later.
		if (!etcd || !files || files.count < files.limit - (files.limit > reservedFiles ? reservedFiles : 0)) {
			return;
		}
		const port = findPort(etcd.flags['listen-client-urls']?.split(',')[0] ?? 'http://localhost:2379');
		const text = t(
			'Find the client that holds the connections, and make it close them. etcd needs no restart for that. If all are needed, raise its limit.',
		);
		yield {
			message: t(
				'etcd on {0} has {1} of {2} files open, and keeps {3} for itself.',
				name,
				files.count,
				files.limit,
				reservedFiles,
			),
			because: t('its limit of {0} open files leaves none for new clients', files.limit),
			place: placeIn(etcd, state, 'LimitNOFILE'),
			disables: [etcd],
			steps: [byHand(machine, text, ['ss', '--tcp', '--numeric', `sport = :${port}`])],
		};
	},
});
