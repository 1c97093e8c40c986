import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, problemAt, sitesAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { isLoopback } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { etcdProcessesOf, settingOf, type Component } from '../../schema/components.ts';
import { findClientUrls } from '../../schema/etcd/etcd-services.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';

/** In Compose, each container has its own loopback address. Other services cannot reach etcd at that one. */
export default configCheck({
	id: 'config/etcd-service-unreachable',
	title: 'Other services of a Compose file cannot reach etcd',
	remedy: 'Listen on 0.0.0.0, and advertise the name of the service.',
	severity: 'warning',
	kinds: ['compose'],
	*each(root, around) {
		const members = etcdProcessesOf(root, around);
		const clients = entriesOf(fieldAt(root, 'services') ?? root).filter(
			service => !sharesNetwork(service) && !members.some(member => member.service?.node === service.node),
		);
		for (const member of members) {
			const use = member.service && !sharesNetwork(member.service) && findUse(member.service, clients);
			yield* use ? judge(member, use) : [];
		}
	},
});

/** The first place where another service names etcd with a port. */
interface Use {
	readonly client: string;
	readonly host: string;
	readonly site: Site;
}

/** With the network of the host or of another container, the loopback address is shared. */
function sharesNetwork(service: Site): boolean {
	return fieldAt(service, 'network_mode') !== undefined;
}

function findUse(service: Site, clients: readonly (Site & { readonly key: string })[]): Use | undefined {
	const aliases = textsAt(service, 'container_name', 'hostname', 'networks.*.aliases.*', 'networks.*.ipv4_address');
	const names = [String(service.path.at(-1)), ...aliases.map(({ text }) => text)];
	for (const client of clients) {
		const fields = ['environment', 'command', 'entrypoint'];
		for (const site of fields.flatMap(field => [...sitesAt(client, [field]), ...sitesAt(client, [field, '*'])])) {
			const words = site.node.kind === 'scalar' ? site.node.text.replaceAll(':-', ' ').split(/[^\w.:-]+/) : [];
			const host = words.map(word => /^([\w.-]+):\d+$/.exec(word)?.[1]).find(name => name && names.includes(name));
			if (host !== undefined) {
				return { client: client.key, host, site };
			}
		}
	}
	return undefined;
}

function* judge(member: Component, { client, host, site }: Use): Generator<Problem> {
	const report = (flag: string, message: string, urls: readonly string[], to: string): Problem => {
		const setting = settingOf(member, flag);
		const value = [...new Set(urls.map(url => url.replace(/(?<=^https?:\/\/).*(?=:\d+$)/, to)))].join(',');
		return problemAt(setting?.site ?? site, message, {
			fix: setting && flagFix(t('Use "{0}"', value), member, setting, flag, value),
			remedy: t('Set {0} to {1}.', flag, value),
		});
	};
	const listened = findClientUrls(member, 'listen-client-urls');
	const advertised = findClientUrls(member, 'advertise-client-urls');
	if (listened?.every(isLoopback)) {
		const message = t('etcd listens only on {0}, so the service "{1}" cannot connect.', listened.join(', '), client);
		yield report('listen-client-urls', message, listened, '0.0.0.0');
	}
	// Another rule reports a listen URL without an advertised one.
	const isReported = settingOf(member, 'listen-client-urls') && !settingOf(member, 'advertise-client-urls');
	if (advertised?.every(isLoopback) && !(isReported && !member.isPartial)) {
		const message = t(
			'etcd advertises {0}. If the service "{1}" takes its endpoints from the member list, it connects to itself.',
			advertised.join(', '),
			client,
		);
		yield report('advertise-client-urls', message, advertised, host);
	}
}
