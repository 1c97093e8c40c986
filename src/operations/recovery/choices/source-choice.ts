import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import { defaultSettings, type Check } from '../../../engine/check.ts';
import { diagnose, findingsOf } from '../../../engine/diagnose.ts';
import type { MemberDisk } from '../../../model/disk-facts.ts';
import { haveTwoHistories } from '../../../storage/analysis/copy-conflicts.ts';
import type { DiskComparison } from '../../../storage/analysis/disk-comparison.ts';
import clustersDiffer from '../../../storage/checks/clusters-differ.ts';
import dataDiffers from '../../../storage/checks/data-differs.ts';
import { diskChecks } from '../../../storage/checks/index.ts';
import { copyOf, type Assessed, type HostRank } from '../assessment.ts';
import { listOwnKeys } from '../losses.ts';

/** Why the user has to name the host whose data a recovery keeps, and the hosts to choose from. */
export interface SourceChoice {
	readonly hosts: readonly string[];
	readonly reasons: readonly string[];
}

/** A recovery cures these, by giving all members the data of one. */
const cured: readonly Check[] = [clustersDiffer, dataDiffers];

/** The errors that the checks about identity and data find in the files of a source. */
export function findDoubts(source: MemberDisk, disks: readonly MemberDisk[], checks = diskChecks): string[] {
	const guards = checks.filter(each => each.guards !== undefined && !cured.includes(each));
	const report = diagnose(guards, { facts: { disks }, gaps: {} }, defaultSettings, { name: '', takenAt: 0 });
	return findingsOf(report)
		.filter(({ severity }) => severity === 'error')
		.filter(({ subject }) => subject.kind !== 'file' || subject.document === source.document)
		.map(({ message }) => message);
}

/** Undefined if the copies agree, or a majority decides. A leader does not count if its data is overruled. */
export function findDispute(
	seen: readonly Assessed[],
	ranking: readonly HostRank[],
	{ sides, best }: DiskComparison,
): SourceChoice | undefined {
	const led = seen.filter(({ hasLeader }) => hasLeader === true);
	const isOverruled = ({ host }: Assessed): boolean =>
		ranking.some(each => each.host === host.name && best && each.rank.conflicts?.includes(best.document));
	const documents = sides ?? (best && led.length > 0 && led.every(isOverruled) ? [best.document] : []);
	const offered = documents.flatMap(document => seen.filter(({ disk }) => disk?.document === document));
	if (offered.length === 0) {
		return undefined;
	}
	const rivals = sides ? offered : [...offered, ...led];
	return {
		hosts: offered.map(({ host }) => host.name),
		reasons: [
			describeConflict(rivals, seen),
			...(led.length > 0 ? [t('etcd on {0} has a leader, and a recovery stops it.', namesOf(led))] : []),
			...rivals.flatMap(describeSide),
			forFrontEnd({
				commandLine: t('Name the host whose data you keep with --from. The other data is moved aside on its host.'),
				editor: t('Select the host whose data you keep. The other data is moved aside on its host.'),
			}),
		],
	};
}

function describeConflict(rivals: readonly Assessed[], seen: readonly Assessed[]): string {
	const copies = seen.flatMap(each => (each.disk ? copyOf(each, each.disk) : []));
	const own = copies.filter(({ document }) => rivals.some(({ disk }) => disk?.document === document));
	return own.some(a => own.some(b => a !== b && haveTwoHistories(a, b, copies)))
		? t(
				'The hosts {0} have two histories, so one side can lack writes that the other has acknowledged.',
				namesOf(rivals),
			)
		: t('The hosts {0} have different data, and Quorum cannot tell which is right.', namesOf(rivals));
}

function describeSide(side: Assessed): string[] {
	const { host, ownKeys } = side;
	return ownKeys?.count === 0 ? [t('{0} has no key that the other side lacks.', host.name)] : listOwnKeys([side]);
}

function namesOf(hosts: readonly Assessed[]): string {
	return hosts.map(({ host }) => host.name).join(', ');
}
