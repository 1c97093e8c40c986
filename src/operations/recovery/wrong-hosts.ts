import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { isAssessed, type Assessed, type Assessment } from './assessment.ts';
import { storedMembersOf } from './stored-members.ts';

/** Why the hosts are not the members of one cluster, each listed once. A plan would replace the data of every one. */
export function wrongHostsOf(assessments: readonly Assessment[]): string[] {
	const hosts = assessments.filter(isAssessed).filter(({ host }) => 'ssh' in host);
	return [...listedTwice(hosts), ...ofSeveralClusters(hosts)];
}

/** Not by member ID: a host with a copy of the data of another one is still a member of its own. */
function listedTwice(hosts: readonly Assessed[]): string[] {
	return [...Map.groupBy(hosts, each => peerUrlsOf(each)[0])].flatMap(([url, same]) =>
		url === undefined || same.length < 2
			? []
			: t(
					'{0} have the same peer URL, {1}. List each host only once. If these are different hosts, correct the URL in the configuration of etcd.',
					namesOf(same),
					url,
				),
	);
}

/** A restore gives members a new cluster ID, one after the other, so the ID alone does not tell: their addresses stay. */
function ofSeveralClusters(hosts: readonly Assessed[]): string[] {
	const byId = Map.groupBy(hosts, ({ disk }) => disk?.clusterId);
	const clusters = [...byId].flatMap(([id, own]) => (id === undefined ? [] : [{ id, own, urls: knownUrlsOf(own) }]));
	const [widest] = clusters.toSorted((a, b) => b.urls.size - a.urls.size);
	if (clusters.every(each => each === widest || [...each.urls].some(url => widest?.urls.has(url)))) {
		return [];
	}
	return [
		forFrontEnd({
			commandLine: t('The hosts belong to different clusters. Keep only the hosts of one cluster in the hosts file.'),
			editor: t('The hosts belong to different clusters. Select only the hosts of one cluster.'),
		}),
		...clusters.map(({ id, own }) => t('Cluster {0}: {1}.', id, namesOf(own))),
	];
}

function knownUrlsOf(hosts: readonly Assessed[]): Set<string> {
	const members = hosts.flatMap(storedMembersOf);
	return new Set([...hosts.flatMap(peerUrlsOf), ...members.flatMap(({ peerUrls }) => peerUrls)]);
}

function peerUrlsOf({ look }: Assessed): string[] {
	return look?.flags['initial-advertise-peer-urls']?.split(',') ?? [];
}

function namesOf(hosts: readonly Assessed[]): string {
	return hosts.map(({ host }) => host.name).join(', ');
}
