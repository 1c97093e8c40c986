import { t } from '../../base/localize.ts';
import { shellCommand, shellCommandOf } from '../../base/shell/shell-command.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import type { Plan, PlanCluster, Step } from '../plan.ts';
import { isAssessed, type Assessment } from './assessment.ts';
import type { Decision, Way } from './decide.ts';
import { fenceByHandSteps, unlistedReason } from './force-plan.ts';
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
	{ unknown, unlisted }: Decision,
	assessments: readonly Assessment[],
	{ file, ...order }: Order,
): Plan | string {
	const servers = assessments.flatMap(serverOf);
	const hosts = servers.map(server => server.name);
	const reachable = servers.filter(({ isReachable }) => isReachable);
	const first = way.kind === 'force-new-cluster' ? reachable.find(server => server.name === way.from) : reachable[0];
	if (first === undefined && way.from !== undefined) {
		return t('The best files are on {0}, which is not reachable over SSH.', way.from);
	}
	if (first === undefined) {
		return t('No host can be reached over SSH.');
	}
	if (way.kind === 'restore-snapshot' && !file) {
		return t('Specify the snapshot file with --snapshot.');
	}
	const others = hosts.filter(host => host !== first.name);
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
			way.kind === 'start'
				? hosts.map(host => startStep(name, host))
				: [
						...fenceByHandSteps(
							unlisted
								.filter(voter => !hosts.includes(voter.name))
								.map(voter => ({ name: voter.name, reason: unlistedReason(voter.name), clientUrls: [] })),
						),
						...resetSteps(name, first, others, order.id, file),
					],
	};
}

interface Server {
	readonly name: string;
	readonly isReachable: boolean;
	readonly ssh: SshHost;
	/** The address at which the other servers reach it. */
	readonly address: string;
}

function serverOf(assessment: Assessment): Server[] {
	const { host } = assessment;
	if (!('ssh' in host)) {
		return [];
	}
	const peerUrls = isAssessed(assessment) ? assessment.look?.flags['initial-advertise-peer-urls'] : undefined;
	const address =
		/^https?:\/\/(\[[^\]]+\]|[^:/,]+)/.exec(peerUrls ?? '')?.[1] ?? host.ssh.destination.replace(/^.*@/, '');
	return [{ name: host.name, isReachable: isAssessed(assessment), ssh: host.ssh, address }];
}

function resetSteps(
	name: Rancher,
	first: Server,
	others: readonly string[],
	id: string,
	file?: RestorableFile,
): Step[] {
	const db = `/var/lib/rancher/${name}/server/db`;
	// With S3 in the configuration, the path would be looked up in the bucket.
	const restore = file === undefined ? [] : [`--cluster-reset-restore-path=/root/${id}.db`, '--etcd-s3=false'];
	return [
		...[first.name, ...others].map(host =>
			byHand(`stop-${host}`, t('Stop {0} on {1} and copy its data', name, host), stopCommands(name, db, id), [
				t('Stop all servers: a server that is still running continues with the old members.'),
			]),
		),
		...(file
			? [
					byHand(`bring-${first.name}`, t('Copy the snapshot to {0}', first.name), copyCommand(first, file, id), [
						t('The SHA-256 of the copy must be {0}.', file.sha256),
					]),
				]
			: []),
		byHand(
			`reset-${first.name}`,
			t('Reset the cluster on {0}', first.name),
			[
				withoutServer(name, id),
				`${name} server ${['--cluster-reset', ...restore].join(' ')}`,
				`systemctl start ${serviceOf(name)}`,
			].join('\n'),
			[
				t('This resets the cluster to this single server. The other servers rejoin with empty data directories.'),
				t(
					'The reset fails while a server URL is set, so the first command turns "server:" into a comment. If the service of {0} has other flags than --server, add them to the reset.',
					name,
				),
				t(
					'The command exits when the reset is complete. A restore requires the token of the server that saved the snapshot.',
				),
			],
		),
		...others.map(host =>
			byHand(`rejoin-${host}`, t('Rejoin {0} to the cluster', host), rejoinCommands(name, first, db, id), [
				t(
					'A server without data and without "server:" starts a second, empty cluster. The commands set the URL of {0} and the token first. If the service has --server, change it to the same URL.',
					first.name,
				),
				t('Rejoin one server at a time. Wait until it is Ready before you continue with the next one.'),
			]),
		),
	];
}

/** Keeps the original of each file under a name that the server does not read. */
function withoutServer(name: Rancher, id: string): string {
	const config = `/etc/rancher/${name}/config.yaml`;
	return `grep -ls '^server:' ${config} ${config}.d/*.y*ml | xargs -r sed -i.quorum-${id} 's/^server:/# &/'`;
}

/** One chain, so that the data stays if the configuration cannot be written. The last file in the folder takes precedence. */
function rejoinCommands(name: Rancher, first: Server, db: string, id: string): string {
	const folder = `/etc/rancher/${name}/config.yaml.d`;
	const url = `https://${first.address}:${name === 'k3s' ? 6443 : 9345}`;
	const print = shellCommand(['printf', 'server: "%s"\\ntoken: "%s"\\n', url]);
	return [
		`token=$(cat /var/lib/rancher/${name}/server/token)`,
		`mkdir -p ${folder}`,
		`(umask 077 && ${print} "$token" >${folder}/zz-quorum.yaml)`,
		`{ [ ! -e ${db} ] || mv ${db} ${db}.quorum-${id}-old; }`,
		`systemctl start ${serviceOf(name)}`,
	].join(' &&\n');
}

function copyCommand({ ssh }: Server, { path, unpack }: RestorableFile, id: string): string {
	const options = Object.entries({ '-F': ssh.configFile, '-p': ssh.port, '-l': ssh.user, '-i': ssh.identityFile });
	const receive = shellCommand([...(ssh.sudo ? ['sudo'] : []), 'sh', '-c', `umask 077 && cat >/root/${id}.db`]);
	const given = options.flatMap(([option, value]) => (value === undefined ? [] : [option, String(value)]));
	return shellCommandOf({ argv: ['ssh', ...given, ssh.destination, receive], file: path, unpack });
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
