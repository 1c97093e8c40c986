import { formatBytes } from '../../base/bytes.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { SnapshotRecord } from '../../storage/analysis/snapshot-record.ts';
import { dataStateOf, isAssessed, type Assessed, type Assessment } from './assessment.ts';
import { isRecovery, type Decision, type Way } from './decide.ts';

/** Facts about each host and the recovery options, as text. */
export function surveyText(
	assessments: readonly Assessment[],
	decision: Decision,
	snapshots: readonly SnapshotRecord[],
	foreignSnapshots: readonly SnapshotRecord[],
): string {
	const verdict = decision.ways.find(way => !isRecovery(way));
	const [best] = verdict ? [] : decision.ways;
	const others = decision.ways.filter(way => way !== best && isRecovery(way));
	return [
		...(verdict ? [wayInWords(verdict.kind), ...wayLines(verdict), ''] : []),
		...assessments.flatMap(each => [each.host.name, ...factsOf(each, decision).map(line => `  ${line}`), '']),
		...section(t('Hosts, best files first'), decision.ranking.map(rankLine)),
		...section(t('Not known'), decision.unknown),
		...section(t('Snapshots of this cluster on this machine'), snapshots.map(snapshotLine)),
		...section(t('Snapshots of another cluster with the same ID (not offered)'), foreignSnapshots.map(snapshotLine)),
		...(best ? [t('Recommended: {0}', wayInWords(best.kind)), ...wayLines(best), ''] : []),
		...others.flatMap(way => [t('Alternative: {0}', wayInWords(way.kind)), ...wayLines(way), '']),
		...section(t('Not offered'), verdict?.kind === 'read-hosts' || !decision.withheld ? [] : [decision.withheld]),
	].join('\n');
}

export function rankLine({ host, rank }: Decision['ranking'][number]): string {
	const { committed, lastTerm, lastIndex, behind, obstacles } = rank;
	const held = t(
		'{0}: commit index {1}, last log index {2}, term {3}',
		host,
		committed ?? '?',
		lastIndex ?? '?',
		lastTerm ?? '?',
	);
	const less = behind === 0 ? [] : [t('{0} committed entries behind the best host', behind)];
	return [held, ...less, ...obstacles.map(({ message }) => message)].join('; ');
}

export function snapshotLine({ path, takenAt, revision, sizeBytes }: SnapshotRecord): string {
	return t('{0}: {1}, revision {2}, {3}', path, new Date(takenAt).toISOString(), revision, formatBytes(sizeBytes));
}

export function wayInWords(kind: Way['kind']): string {
	return {
		'none-needed': t('The cluster has quorum, there is nothing to recover.'),
		'stop-new-cluster': t('stop the new cluster that a member started without its data'),
		start: t('start the stopped members (start)'),
		replace: forFrontEnd({
			commandLine: t(
				'The cluster has quorum, there is nothing to recover. Replace lost members with "quorum member replace NAME".',
			),
			editor: t('The cluster has quorum, there is nothing to recover. Replace lost members.'),
		}),
		connect: forFrontEnd({
			commandLine: t(
				'Enough members are running, so a recovery does not help. Run "quorum diagnose" to find the cause.',
			),
			editor: t('Enough members are running, so a recovery does not help. Diagnose the cluster to find the cause.'),
		}),
		'read-hosts': t('No recovery is recommended while the data of a member is not known.'),
		'wrong-hosts': forFrontEnd({
			commandLine: t('No recovery is possible with this hosts file.'),
			editor: t('No recovery is possible with these hosts.'),
		}),
		'choose-source': t('No recovery is recommended until you choose whose data to keep.'),
		'force-new-cluster': t('start a new cluster from the best files and rejoin the other members (force-new-cluster)'),
		'restore-snapshot': t('restore a snapshot (restore-snapshot)'),
	}[kind];
}

export function listWayFacts({ reasons, losses }: Way): string[] {
	return [...reasons, ...losses.map(loss => t('Possible data loss: {0}', loss))];
}

function wayLines(way: Way): string[] {
	return listWayFacts(way).map(line => `  ${line}`);
}

function section(title: string, lines: readonly string[]): string[] {
	return lines.length === 0 ? [] : [title, ...lines.map(line => `  ${line}`), ''];
}

export function factsOf(assessment: Assessment, decision: Decision): string[] {
	if (!isAssessed(assessment)) {
		return [t('Could not check: {0}', assessment.unreachable)];
	}
	return [...lookLines(assessment), ...diskLines(assessment, decision), ...certificateLines(assessment)];
}

function lookLines({ look, data, hasLeader }: Assessed): string[] {
	if (!look) {
		return [];
	}
	const { process, otherProcesses = [], liveManifests = [] } = look;
	const stopped = look.unclear && otherProcesses.length > 0 ? t('etcd may be running') : t('etcd is not running');
	const running = process ? t('etcd is running (PID {0})', process.pid) : stopped;
	const by =
		look.supervisor === 'none'
			? t('no manifest or service that starts etcd was found')
			: (look.unit ?? look.supervisor);
	return [
		[running, by, ...(look.version === undefined ? [] : [look.version])].join(', '),
		...(process && hasLeader === undefined ? [t('etcd does not respond, or the host has neither curl nor wget.')] : []),
		...(look.exit ? [t('Cause: {0}.', look.exit.because), t('Log of {0}: {1}', 'etcd', look.exit.line)] : []),
		...(look.manifest?.isLive === false ? [t('Its manifest was moved to {0}.', look.manifest.path)] : []),
		...(liveManifests.length > 1
			? [t('The kubelet reads several manifests of etcd: {0}', liveManifests.join(', '))]
			: []),
		...(otherProcesses.length > 0 ? [t('Other etcd processes: PID {0}', otherProcesses.join(', '))] : []),
		...(look.dataDir === undefined ? [] : [t('Data directory: {0}', look.dataDir)]),
		...(data?.freeBytes === undefined ? [] : [t('Free disk space: {0}', formatBytes(data.freeBytes))]),
	];
}

function diskLines(assessment: Assessed, { ranking }: Decision): string[] {
	const data = dataStateOf(assessment);
	const rank = ranking.find(each => each.host === assessment.host.name)?.rank;
	if (data.kind !== 'read' || !rank) {
		return [data.kind === 'unknown' ? t('Could not check: {0}', data.reason) : t('No etcd data files found.')];
	}
	const { disk } = data;
	return [
		t('Member ID {0}, cluster ID {1}', disk.memberId ?? '?', disk.clusterId ?? '?'),
		t(
			'Commit index {0}, last log index {1}, term {2}, revision {3}',
			rank.committed ?? '?',
			rank.lastIndex ?? '?',
			rank.lastTerm ?? '?',
			rank.revision ?? '?',
		),
		...rank.obstacles.map(({ message }) => t('Cannot be used for recovery: {0}', message)),
		...(rank.onlyAlone ?? []).map(({ message }) => t('Cannot be started with the other members: {0}', message)),
	];
}

function certificateLines({ certificates }: Assessed): string[] {
	return certificates.map(each =>
		'problem' in each
			? t('{0}: {1}', each.path, each.problem)
			: t('{0}: valid until {1}', each.path, each.certificate.notAfter),
	);
}
