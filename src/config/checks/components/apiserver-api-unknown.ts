import { t } from '../../../base/localize.ts';
import { groupOf } from '../../../model/anchor.ts';
import type { Problem } from '../../../model/finding.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, problemAt, type Site } from '../../analysis/config-tree.ts';
import { apiServersOf, componentKinds, minorVersionOf, type Component } from '../../schema/components.ts';
import { asRemoved, asUnknown, gapOf } from '../../schema/coverage.ts';
import { newestMinor } from '../../schema/flags/kubernetes-flags.ts';
import { registeredApis } from '../../schema/kubernetes-apis.ts';
import type { Setting } from '../../schema/settings.ts';

/** The API server exits if `--runtime-config` names a group version that its release does not have, also to turn it off. */
export default configCheck({
	id: 'config/apiserver-api-unknown',
	title: 'API version in runtime-config does not exist',
	remedy: 'Remove it from runtime-config.',
	// Source: the API server of each release, or its sources.
	severity: 'error',
	kinds: [...componentKinds, 'kind/Cluster'],
	readsBranches: true,
	*each(root, around) {
		for (const server of apiServersOf(root, around).filter(each => gapOf(each)?.kind !== 'older')) {
			// The values of a repeated flag add up.
			for (const entry of server.settings.filter(({ flag }) => flag === 'runtime-config').flatMap(listEntries)) {
				yield* judge(entry, server);
			}
		}
	},
});

interface Entry {
	readonly api: string;
	readonly site: Site;
	readonly part: 'key' | 'value';
}

/** A key is a group version or one of its resources. `api/` is for the core group, and for selections such as `api/all`. */
function listEntries({ site, text = '' }: Setting): Entry[] {
	const fields = entriesOf(site).map(({ key, ...place }) => ({ key, site: place, part: 'key' }) as const);
	const items = text.split(',').map(item => ({ key: item.trim(), site, part: 'value' }) as const);
	return (fields.length > 0 ? fields : items).flatMap(({ key, ...place }) => {
		const api = /^(?!api\/|v1\/)([a-z][\w.-]*\/\w+)(?:[/=]|$)/.exec(key)?.[1];
		return api === undefined ? [] : { api, ...place };
	});
}

function* judge({ api, site, part }: Entry, server: Component): Generator<Problem> {
	const minor = Math.min(minorVersionOf(server) ?? newestMinor, newestMinor);
	const minors = registeredApis.get(api) ?? [];
	if (minors.includes(minor)) {
		return;
	}
	const others = [...registeredApis]
		.filter(([name, own]) => groupOf(name) === groupOf(api) && own.includes(minor))
		.map(([name]) => name.split('/')[1]);
	const removal = t('Remove {0} from runtime-config.', api);
	const choices = t('In Kubernetes {0}, this group has: {1}.', `1.${minor}`, others.join(', '));
	const at = (message: string): Problem =>
		problemAt(site, message, { part, remedy: others.length > 0 ? `${removal} ${choices}` : removal });
	const last = minors.findLast(each => each < minor);
	if (last === undefined) {
		const message = t('kube-apiserver {0} has no API {1}, and does not start with it.', `1.${minor}`, api);
		yield asUnknown(at(message), gapOf(server));
	} else {
		const message = t(
			'{0} was removed in Kubernetes {1}. kube-apiserver does not start with it.',
			api,
			`1.${last + 1}`,
		);
		yield asRemoved(at(message), gapOf(server), api, last + 1);
	}
}
