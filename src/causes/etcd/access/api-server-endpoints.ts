import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { isDown } from '../../../etcd/analysis/quorum.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import type { ComponentSpec } from '../../../model/facts.ts';
import { itemsOf, type KubeObject } from '../../../model/kubernetes.ts';
import { sameUrl } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { start } from '../../../etcd/steps/steps.ts';

const component = 'kube-apiserver';

/**
 * No member in `--etcd-servers` of an API server responds. It uses only these members, so it fails although etcd still has
 * quorum.
 */
export default cause({
	id: 'etcd/api-server-endpoints',
	title: 'API server uses only etcd members that are not responding',
	needs: ['manifests', 'statuses', 'memberLists', 'linearizableReads'],
	uses: ['pods'],
	explains: outageSymptoms,
	*find({ manifests, pods, statuses, memberLists, linearizableReads }, findings) {
		if (answersOf(linearizableReads).length === 0) {
			return;
		}
		const urls = currentMembers({ statuses, memberLists }).flatMap(({ clientUrls }) => clientUrls.slice(0, 1));
		for (const { value, document } of settingsOf(manifests, pods?.objects ?? [])) {
			const servers = value
				.split(',')
				.map(url => url.trim())
				.filter(url => url !== '');
			const used = servers.map(url => statuses.find(({ endpoint }) => sameUrl(endpoint, url)));
			const down = used.filter(reply => reply !== undefined).filter(isDown);
			if (servers.length > 0 && down.length === servers.length) {
				yield {
					because: t('it uses only {0}, which is not responding', namesOf(down.map(nameOf))),
					evidence: [
						document === undefined
							? t('--etcd-servers is {0}. The other members respond.', servers.join(','))
							: t('The file sets --etcd-servers to {0}. The other members respond.', servers.join(',')),
					],
					action: [
						manual(t('Set --etcd-servers to all members: {0}', urls.join(','))),
						start(down.map(stepMember), t('Start {0} again with the existing data.', namesOf(down.map(nameOf)))),
					],
					reliesOn: { silent: down },
					impact: 'api-server',
					anchor: { kind: 'flag', component, flags: ['etcd-servers'], ...(document !== undefined && { document }) },
					explains: findingsAbout(findings, down),
				};
			}
		}
	},
});

/** The values of the running API servers. Only if no pod shows one, those of the files. */
function settingsOf(
	manifests: readonly ComponentSpec[],
	pods: readonly KubeObject[],
): { readonly value: string; readonly document?: string }[] {
	const running = pods
		.filter(({ metadata }) => metadata.namespace === 'kube-system' && metadata.labels?.['component'] === component)
		.flatMap(pod => ['command', 'args'].flatMap(field => itemsOf(pod, 'spec', 'containers', 0, field)))
		.flatMap(word => (typeof word === 'string' ? (/^--etcd-servers=(.*)$/.exec(word)?.[1] ?? []) : []));
	return running.length > 0
		? [...new Set(running)].map(value => ({ value }))
		: manifests
				.filter(spec => spec.component === component)
				.map(({ document, flags }) => ({ value: flags['etcd-servers'] ?? '', document }));
}
