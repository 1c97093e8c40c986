import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { settingOf, type Component } from '../components.ts';
import { pairsIn } from './etcd-clusters.ts';
import { problemAtSettings } from '../setting-problem.ts';
import type { Setting } from '../settings.ts';

/** How `initial-cluster` is malformed, or does not fit the name and the peer URLs of its member. */
export function* findMemberListProblems(process: Component): Generator<Problem> {
	const cluster = settingOf(process, 'initial-cluster');
	if (cluster?.text === undefined || cluster.text === '') {
		return;
	}
	// Other rules judge the fields that kubeadm derives both sides from.
	const at = (own: Setting | undefined, message: string) =>
		[cluster.source && own?.source ? undefined : problemAtSettings([cluster, own], message, 'value')].filter(
			each => each !== undefined,
		);
	const pairs = pairsIn(cluster.text);
	const broken = pairs.find(pair => !/^[^=]+=[^=]+/.test(pair));
	if (broken !== undefined && !cluster.source) {
		yield problemAt(cluster.site, t('"{0}" does not have the format name=URL.', broken));
		return;
	}
	const members = Map.groupBy(pairs, pair => pair.slice(0, pair.indexOf('=')));
	const urlsOf = (name: string) => (members.get(name) ?? []).map(pair => pair.slice(pair.indexOf('=') + 1));
	const urls = [...members.keys()].flatMap(urlsOf);
	const duplicate = urls.find((url, index) => urls.indexOf(url) < index);
	if (duplicate !== undefined && !cluster.source) {
		yield problemAt(cluster.site, t('{0} is listed twice.', duplicate));
	}
	const name = settingOf(process, 'name');
	// The default name is "default", unless another file sets it.
	const own = name ? name.text : process.isPartial ? undefined : 'default';
	if (own !== undefined && !members.has(own)) {
		yield* at(name, t('This member ("{0}") is not in the list.', own));
		return;
	}
	const advertised = settingOf(process, 'initial-advertise-peer-urls');
	const advertisedUrls = advertised?.text
		?.split(',')
		.map(url => url.trim())
		.sort()
		.join();
	if (own !== undefined && advertisedUrls !== undefined && advertisedUrls !== urlsOf(own).sort().join()) {
		yield* at(
			advertised,
			t('The list has {0} for "{1}", but this member advertises {2}.', urlsOf(own).join(','), own, advertisedUrls),
		);
	}
}
