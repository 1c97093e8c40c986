import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import {
	fieldAt,
	itemSites,
	isOpaque,
	problemAt,
	rootOf,
	scalarOf,
	textAt,
	type Site,
} from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { valueOfField } from '../../schema/settings.ts';

/** Source: CriticalControlArgs in pkg/daemons/config/types.go of K3s. */
const critical = [
	...['cluster-cidr', 'service-cidr', 'cluster-dns', 'cluster-domain', 'flannel-backend', 'flannel-ipv6-masq'],
	...[
		'flannel-external-ip',
		'egress-selector-mode',
		'secrets-encryption',
		'embedded-registry',
		'disable-network-policy',
	],
	...['disable-cloud-controller', 'disable-helm-controller', 'disable-kube-proxy', 'supervisor-metrics'],
];

/** Defaults that K3s and RKE2 share. */
const defaults: Readonly<Record<string, string>> = {
	'cluster-cidr': '10.42.0.0/16',
	'service-cidr': '10.43.0.0/16',
	'cluster-domain': 'cluster.local',
};

/** A joining server compares these settings with those of the cluster, and exits if one is different. */
export default configCheck({
	id: 'config/k3s-servers-differ',
	title: 'Servers of a K3s or RKE2 cluster have different settings',
	remedy: 'Use the same value on every server of the cluster.',
	severity: 'error',
	comparesFiles: true,
	kinds: ['k3s'],
	*each(root, around) {
		const server = fieldAt(root, 'server');
		const first = server && firstServerFor(root, around);
		for (const key of first ? critical : []) {
			const [own, other] = [root, first].map(each => each && fieldAt(each, key));
			const [text, wanted] = [own, other].map(valueOf);
			if (own && text !== undefined && wanted !== undefined && text !== wanted) {
				yield problemAt(
					own,
					t('"{0}" is {1} here, but {2} on the first server. This server cannot join.', key, text, wanted),
				);
			} else if (!own && server && wanted !== undefined && wanted !== (defaults[key] ?? wanted) && isServer(root)) {
				// A warning, because the command line or another file can set it.
				yield problemAt(
					server,
					t(
						'"{0}" is not set here, but is {1} on the first server. With the default, this server cannot join.',
						key,
						wanted,
					),
					{ severity: 'warning' },
				);
			}
		}
	},
});

/** Agents have none of these settings. */
function isServer(root: Site): boolean {
	return ['tls-san', 'cni', ...critical].some(key => fieldAt(root, key));
}

/** The server that created the cluster; undefined if files of several clusters make it ambiguous. */
function firstServerFor(root: Site, { documents }: Surroundings): Site | undefined {
	const servers = documents
		.filter(({ kind, id }) => kind === 'k3s' && id !== root.document.id)
		.map(rootOf)
		.filter(each => !fieldAt(each, 'server') && textAt(each, 'token') === textAt(root, 'token'));
	return servers.length === 1 ? servers[0] : undefined;
}

function valueOf(site: Site | undefined): string | undefined {
	if (!site || isOpaque(site)) {
		return undefined;
	}
	const texts = [site, ...itemSites(site)].flatMap(each => scalarOf(each) ?? []).map(({ node }) => valueOfField(node));
	return texts.join(',').replace(/\s/g, '') || undefined;
}
