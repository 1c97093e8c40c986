import { t } from '../../../base/localize.ts';
import type { KubeContext, Kubeconfig } from './kubeconfig.ts';

/** The files that define the cluster and the user of a context. */
export interface Resolved {
	readonly cluster: Kubeconfig | undefined;
	readonly user: Kubeconfig | undefined;
}

/** Like kubectl: the first file that defines a name wins, even if the file of the context defines it too. */
export function resolveContext({ cluster, user }: KubeContext, all: readonly Kubeconfig[]): Resolved {
	return { cluster: all.find(each => each.servers.has(cluster)), user: all.find(each => each.users.has(user)) };
}

/** Why a context may lead to another server or identity than its file suggests. */
export function notesOnContext({ name, cluster, user }: KubeContext, all: readonly Kubeconfig[]): string[] {
	const conflicts = (item: string): (readonly [string, string])[] => {
		const [first, ...later] = all.filter(({ digests }) => digests.has(item));
		const differing = later.filter(({ digests }) => digests.get(item) !== first?.digests.get(item));
		return first ? differing.map(({ file }) => [first.file, file]) : [];
	};
	return [
		...conflicts(`contexts/${name}`).map(([used, other]) =>
			t('Context "{0}" differs between {1} and {2}. Like kubectl, Quorum uses the first file.', name, used, other),
		),
		...conflicts(`clusters/${cluster}`).map(([used, other]) =>
			t('Cluster "{0}" differs between {1} and {2}. Like kubectl, Quorum uses the first file.', cluster, used, other),
		),
		...conflicts(`users/${user}`).map(([used, other]) =>
			t('User "{0}" differs between {1} and {2}. Like kubectl, Quorum uses the first file.', user, used, other),
		),
		...(user === '' || all.some(({ users }) => users.has(user))
			? []
			: [t('Context {0} refers to user "{1}", which is not defined. No credentials are sent.', name, user)]),
	];
}
