import { currentMembers } from '../analysis/cluster.ts';
import { findingsAbout, namesOf, nameOf } from '../analysis/names.ts';
import { isDown } from '../analysis/quorum.ts';
import { outageSymptoms } from '../analysis/symptoms.ts';
import { cause } from '../../engine/cause.ts';
import { sameUrl } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';
import { manual } from '../../model/action.ts';
import { stepMember } from '../analysis/votes.ts';
import { start } from './steps.ts';

/** An API server uses only the members in its --etcd-servers: it fails with them, although etcd still has quorum. */
export default cause({
	id: 'etcd/api-server-endpoints',
	title: 'API server uses only etcd members that do not respond',
	needs: ['manifests', 'statuses', 'memberLists', 'linearizableReads'],
	explains: outageSymptoms,
	*find({ manifests, statuses, memberLists, linearizableReads }, findings) {
		if (answersOf(linearizableReads).length === 0) {
			return;
		}
		const urls = currentMembers({ statuses, memberLists }).flatMap(({ clientUrls }) => clientUrls.slice(0, 1));
		for (const { component, document, flags } of manifests.filter(each => each.component === 'kube-apiserver')) {
			const servers = (flags['etcd-servers'] ?? '')
				.split(',')
				.map(url => url.trim())
				.filter(url => url !== '');
			const used = servers.map(url => statuses.find(({ endpoint }) => sameUrl(endpoint, url)));
			const down = used.filter(reply => reply !== undefined).filter(isDown);
			if (servers.length > 0 && down.length === servers.length) {
				yield {
					because: t('it uses only {0}, which does not respond', namesOf(down.map(nameOf))),
					evidence: [t('--etcd-servers is {0}. The other members respond.', servers.join(','))],
					action: [
						manual(t('Set --etcd-servers to all members: {0}', urls.join(','))),
						start(down.map(stepMember), t('Start {0} again with the existing data.', namesOf(down.map(nameOf)))),
					],
					impact: 'api-server',
					anchor: { kind: 'flag', component, flags: ['etcd-servers'], document },
					explains: findingsAbout(findings, down),
				};
			}
		}
	},
});
