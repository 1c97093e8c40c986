import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell-command.ts';
import type { Plan, PlanCluster, Step } from '../plan.ts';
import { isAssessed, type Assessment } from './assessment.ts';
import type { Decision, Way } from './decide.ts';
import type { RestorableFile } from './restore-plan.ts';

export type Rancher = 'k3s' | 'rke2';

/** The distribution with embedded etcd on these hosts, if any; it has its own recovery commands. */
export function rancherOf(assessments: readonly Assessment[]): Rancher | undefined {
	const supervisors = assessments.map(each => (isAssessed(each) ? each.look?.supervisor : undefined));
	return (['k3s', 'rke2'] as const).find(name => supervisors.includes(name));
}

interface Order {
	readonly id: string;
	readonly createdAt: number;
	readonly cluster: PlanCluster;
	readonly file?: RestorableFile;
}

/** The documented commands of the distribution as manual steps, because the server manages the etcd members. */
export function rancherPlan(
	name: Rancher,
	way: Way,
	{ unknown }: Decision,
	assessments: readonly Assessment[],
	{ file, ...order }: Order,
): Plan | string {
	const hosts = assessments.filter(({ host }) => 'ssh' in host).map(({ host }) => host.name);
	const first = hosts.find(host => host === way.from) ?? hosts[0];
	if (first === undefined) {
		return t('No host can be reached over SSH.');
	}
	if (way.kind === 'restore-snapshot' && !file) {
		return t('Specify the snapshot file with --snapshot.');
	}
	const others = hosts.filter(host => host !== first);
	return {
		...order,
		title: t('Recover from quorum loss with {0} commands', name),
		losses: way.losses,
		notes: [
			...way.reasons,
			...unknown,
			t('{0} manages etcd and its members itself and reverts other changes. Run each step by hand.', name),
		],
		steps:
			way.kind === 'start' ? hosts.map(host => startStep(name, host)) : resetSteps(name, first, others, order.id, file),
	};
}

function resetSteps(
	name: Rancher,
	first: string,
	others: readonly string[],
	id: string,
	file?: RestorableFile,
): Step[] {
	const db = `/var/lib/rancher/${name}/server/db`;
	const restore = file === undefined ? [] : [`--cluster-reset-restore-path=/root/${id}.db`];
	return [
		...[first, ...others].map(host =>
			byHand(`stop-${host}`, t('Stop {0} on {1} and copy its data', name, host), stopCommands(name, db, id), [
				t('Stop all servers: a server that is still running continues with the old members.'),
			]),
		),
		...(file
			? [
					byHand(
						`bring-${first}`,
						t('Copy the snapshot to {0}', first),
						shellCommand(['scp', file.path, `${first}:/root/${id}.db`]),
						[t('The SHA-256 of the copy must be {0}.', file.sha256)],
					),
				]
			: []),
		byHand(
			`reset-${first}`,
			t('Reset the cluster on {0}', first),
			`${name} server ${['--cluster-reset', ...restore].join(' ')}\nsystemctl start ${serviceOf(name)}`,
			[
				t('This resets the cluster to this single server. The other servers rejoin with empty data directories.'),
				t(
					'The command exits when the reset is complete. A restore requires the token of the server that saved the snapshot.',
				),
			],
		),
		...others.map(host =>
			byHand(
				`rejoin-${host}`,
				t('Rejoin {0} to the cluster', host),
				`mv ${db} ${db}.quorum-${id}-old\nsystemctl start ${serviceOf(name)}`,
				[t('Rejoin one server at a time. Wait until it is Ready before you continue with the next one.')],
			),
		),
	];
}

function startStep(name: Rancher, host: string): Step {
	return byHand(`start-${host}`, t('Start {0} on {1}', name, host), `systemctl start ${serviceOf(name)}`, [
		t('Start the servers together to reach quorum. Each server waits for the others.'),
	]);
}

function stopCommands(name: Rancher, db: string, id: string): string {
	// The pods of RKE2, including etcd, continue after the service stops.
	const stop = [`systemctl stop ${serviceOf(name)}`, ...(name === 'rke2' ? ['rke2-killall.sh'] : [])];
	return [...stop, `cp -a ${db} ${db}.quorum-${id}`].join('\n');
}

function serviceOf(name: Rancher): string {
	return name === 'k3s' ? 'k3s' : 'rke2-server';
}

function byHand(id: string, title: string, command: string, instructions: readonly string[]): Step {
	return { id, title, action: { kind: 'manual', instructions }, command, canRepeat: true, timeoutMs: 60_000 };
}
