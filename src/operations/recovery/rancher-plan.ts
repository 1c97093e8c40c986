import { hostOf, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Member } from '../../model/facts.ts';
import { rancherSetting } from '../../model/rancher.ts';
import type { Plan, Step } from '../plan.ts';
import { dataStateOf, isAssessed, type Assessment } from './assessment.ts';
import type { Decision, Way } from './decide.ts';
import { fenceByHandSteps, keepStopped, unlistedReason, type LeftOut } from './force-plan.ts';
import { isSound, runningNewClusters, type PlanOrder } from './method-plans.ts';
import { byHand, moveAside, words } from './rancher-scripts.ts';
import { hasEtcdRole, joinUrlOf, whyWithoutFlags, type Server } from './rancher-server.ts';
import {
	bringStep,
	broughtTo,
	credentialsOf,
	keptOn,
	rejoinStep,
	resetStep,
	saveStep,
	startStep,
	stopStep,
} from './rancher-steps.ts';
import { newTokenSteps, storedTokenFile, tokenSteps } from './rancher-token.ts';
import { allUnchanged, readingsOf, unchanged, withSameMember, type Reading } from './changes/readings.ts';
import { restorableNotes, type RestorableFile } from './restore-plan.ts';
import { namesOf } from './step-parts.ts';
import { isHostOf } from './stored-members.ts';

type Order = Pick<PlanOrder, 'id' | 'createdAt' | 'cluster' | 'file' | 'deliberate'>;

/** The result is the reason if there is no plan. */
type Content = Pick<Plan, 'title' | 'notes' | 'steps'> | string;

/** Steps for the user, because K3s and RKE2 manage the members of etcd themselves. */
export function rancherPlan(
	servers: readonly Server[],
	way: Way,
	decision: Decision,
	assessments: readonly Assessment[],
	{ file, deliberate, ...order }: Order,
): Plan | string {
	const readings = readingsOf(assessments, way.stopsLeader ? [] : deliberate);
	const content =
		way.kind === 'start'
			? planStart(servers, decision, readings)
			: way.kind === 'stop-new-cluster'
				? planStop(servers, runningNewClusters(decision, assessments), readings)
				: planReset(servers, way, leftOutOf(servers, decision, assessments), order.id, file, readings);
	if (typeof content === 'string') {
		return content;
	}
	const notes = [...way.reasons, ...decision.unknown, byHandNote(), ...content.notes];
	return { ...order, ...content, hosts: readings.map(({ ssh }) => ssh), losses: way.losses, notes };
}

function byHandNote(): string {
	return t(
		'Run the steps yourself, in this order, in a shell of root on the host that each one names. If a command fails, do not continue.',
	);
}

function planStart(servers: readonly Server[], decision: Decision, readings: readonly Reading[]): Content {
	const sound = servers.filter(server => isSound(server.name, decision) || !hasEtcdRole(server));
	const others = servers.filter(server => !sound.includes(server));
	return {
		title: t('Start the members that are down'),
		notes: others.map(({ name }) =>
			t(
				'Do not start {0}: it has no usable data, and can start a second, empty cluster. When the others have quorum, diagnose it for the steps that join it again.',
				name,
			),
		),
		steps: sound.map(server => withSameMember(startStep(server, false), readings, server.name)),
	};
}

function planStop(servers: readonly Server[], names: readonly string[], readings: readonly Reading[]): Content {
	return {
		title: t('Stop the new cluster on {0}', names.join(', ')),
		notes: [t('Afterwards the recovery continues, and lists what was written to the new cluster.')],
		steps: servers
			.filter(({ name }) => names.includes(name))
			.map(server => withSameMember(stopStep(server), readings, server.name)),
	};
}

/** The hosts and voters whose settings are not known, so that no command can be written for them. */
function leftOutOf(
	servers: readonly Server[],
	{ unlisted, comparison }: Decision,
	assessments: readonly Assessment[],
): LeftOut[] {
	// A server that the plan stops can have the address of an earlier member.
	const own = servers.flatMap(({ state }) => state.addresses);
	const urlsOf = (members: readonly Member[]): Pick<LeftOut, 'clientUrls' | 'peerUrls'> => ({
		clientUrls: [],
		peerUrls: members.flatMap(({ peerUrls }) => peerUrls).filter(url => !isLoopback(url) && !own.includes(hostOf(url))),
	});
	const hosts = assessments
		.filter(each => 'ssh' in each.host && !servers.some(({ assessed }) => assessed === each))
		.filter(each => !isAssessed(each) || each.look?.state?.rancher?.role !== 'agent')
		.map(each => ({
			name: each.host.name,
			reason: isAssessed(each) ? t('{0}: no server of K3s or RKE2 was found.', each.host.name) : undefined,
			...urlsOf(comparison.members.filter(member => isHostOf(each, member))),
		}));
	const voters = unlisted.map(member => ({
		name: member.name,
		reason: unlistedReason(member.name),
		...urlsOf([member]),
	}));
	return [...hosts, ...voters];
}

function planReset(
	servers: readonly Server[],
	{ kind, from }: Way,
	left: readonly LeftOut[],
	id: string,
	file: RestorableFile | undefined,
	readings: readonly Reading[],
): Content {
	const members = servers.filter(hasEtcdRole);
	const hasData = ({ assessed }: Server): boolean => dataStateOf(assessed).kind === 'read';
	const first = file ? (members.find(hasData) ?? members[0]) : members.find(({ name }) => name === from);
	if (kind === 'restore-snapshot' && !file) {
		return t('Specify the snapshot file with --snapshot.');
	}
	if (!first) {
		return from === undefined
			? t('No host can be reached over SSH.')
			: t('The best files are on {0}, which is not reachable over SSH.', from);
	}
	const checks = file ? fileSteps(members, first, file, id) : dataSteps(members, first);
	const refusal = members.map(whyWithoutFlags).find(reason => reason !== undefined);
	if (refusal !== undefined || typeof checks === 'string') {
		return refusal ?? String(checks);
	}
	const others = members.filter(server => server !== first);
	const url = joinUrlOf(first, file?.members ?? []);
	if (url === undefined && others.length > 0) {
		return t('It is not known at which address the other servers reach {0}. Set node-ip there.', first.name);
	}
	return {
		title: file
			? t('Restore a snapshot on {0} and rejoin the other members', first.name)
			: t('Start a new cluster from {0} and rejoin the other members', first.name),
		notes: [...(file ? restorableNotes(file) : []), ...afterwards(first, others, left, url, id, file !== undefined)],
		steps: [
			...servers
				.filter(({ assessed }) => file && assessed.hasLeader === true)
				.slice(0, 1)
				.map(saveStep),
			...checks,
			...fenceByHandSteps(left),
			...servers.map(server => ({ ...stopStep(server), undo: undoOfStop(server) })),
			{ ...resetStep(first, id, file !== undefined), reliesOn: allUnchanged(readings, first.name, 'changes') },
			startStep(first, true),
			...servers.filter(server => !hasEtcdRole(server)).map(server => startStep(server, false)),
			...others.flatMap(server => [
				...(file ? newTokenSteps(first, server) : []),
				{ ...rejoinStep(server, url ?? '', id, file), reliesOn: unchanged(readings, server.name, 'changes') },
			]),
		],
	};
}

function undoOfStop(server: Server): string {
	return hasEtcdRole(server) && dataStateOf(server.assessed).kind === 'none'
		? keepStopped(server.name)
		: t('On {0}: {1}', server.name, startStep(server, false).command);
}

function dataSteps(servers: readonly Server[], { name, assessed }: Server): Step[] | string {
	return tokenSteps(servers, assessed.disk?.database?.tokenHashes ?? [], t('The data of {0}', name));
}

/** What must succeed before anything stops. */
function fileSteps(servers: readonly Server[], first: Server, file: RestorableFile, id: string): Step[] | string {
	if (file.tokenHashes === undefined) {
		return t('{0} has no key /bootstrap/HASH, so it is not from K3s or RKE2. They cannot start with it.', file.path);
	}
	const checks = tokenSteps(servers, file.tokenHashes, file.path);
	return typeof checks === 'string' ? checks : [...checks, bringStep(first, file, id)];
}

function afterwards(
	first: Server,
	others: readonly Server[],
	left: readonly LeftOut[],
	url: string | undefined,
	id: string,
	restores: boolean,
): string[] {
	const ofFirst = restores ? [broughtTo(first, id), `${first.dataDir}/server/db/etcd-old-*`] : [keptOn(first, id)];
	const kept = new Set([...ofFirst, ...others.map(server => keptOn(server, id))]);
	return [
		t('The steps change no setting for good: each one removes the drop-in that it adds to the unit.'),
		t('Copies stay on the hosts until you delete them: {0}.', [...kept].join(', ')),
		t('After the recovery, restart the service on the agents. Their caches can be newer than the data.'),
		...(restores ? [otherCaNote(first)] : []),
		...(left.length > 0
			? [
					t(
						'Not part of this plan: {0}. Before such a server starts again, move its server/db/etcd aside, and set its token and the server URL {1}. If it is gone for good, delete its Node.',
						namesOf(left),
						url ?? 'URL',
					),
				]
			: []),
	];
}

function otherCaNote(first: Server): string {
	return t(
		'The restored data can have other CAs, as after a rebuild. A token that begins with K10 then fails with "token CA hash does not match". In the settings of all servers and agents, replace its part before "::" with that in {0} on {1}, after that server has started.',
		storedTokenFile(first),
		first.name,
	);
}

/** Replaces the SQLite database of a single server. */
export function sqlitePlan(
	server: Server,
	file: RestorableFile,
	order: Omit<Order, 'file' | 'deliberate'>,
): Plan | string {
	const { name, dataDir, state } = server;
	if (rancherSetting(state.rancher, 'server') !== undefined) {
		return t('{0} is a SQLite database, not a snapshot of etcd.', file.path);
	}
	const checks = fileSteps([server], server, file, order.id);
	if (typeof checks === 'string') {
		return checks;
	}
	const [database, brought, kept] = [
		`${dataDir}/server/db/state.db`,
		broughtTo(server, order.id),
		keptOn(server, order.id),
	];
	const place = byHand(
		name,
		`replace-${name}`,
		t('Replace the data of {0} with the restored data', name),
		[
			words('test', '-e', brought),
			moveAside(
				[database, `${database}-wal`, `${database}-shm`, `${database}-journal`, ...credentialsOf(server)],
				kept,
			),
			words('mkdir', '-p', `${dataDir}/server/db`),
			...(file.sqlite?.wal ? [words('cp', `${brought}-wal`, `${database}-wal`)] : []),
			words('mv', brought, database),
		],
		[
			t(
				'The old database, certificates and keys move to {0}. The server gets its CAs and keys from the restored data.',
				kept,
			),
		],
	);
	return {
		...order,
		title: t('Restore the SQLite database of {0}', name),
		losses: [t('All data that was written after the snapshot was saved.')],
		notes: [...restorableNotes(file), byHandNote(), otherCaNote(server)],
		steps: [...checks, stopStep(server), place, startStep(server, true)],
	};
}
