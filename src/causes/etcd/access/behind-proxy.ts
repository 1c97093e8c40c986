import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import { answersOf, failedReplies } from '../../../model/reply.ts';
import { nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';

/** All endpoints are gRPC proxies, so nothing is known about members and quorum. */
export default manualCause({
	id: 'etcd/behind-proxy',
	title: 'Members are behind a gRPC proxy',
	needs: ['endpoints'],
	uses: ['linearizableReads'],
	explains: ['etcd/proxy-endpoint'],
	*find({ endpoints, linearizableReads = [] }, [first]) {
		if (first && endpoints.every(({ isProxy }) => isProxy)) {
			const names = namesOf(endpoints.map(({ url }) => nameOf({ endpoint: url })));
			const [failed] = answersOf(linearizableReads).length > 0 ? [] : failedReplies(linearizableReads);
			const isFailing = failed !== undefined && ['etcd', 'deadline'].includes(failed.silence.stage);
			yield {
				effect: isFailing
					? t('Reads fail, and the members could not be checked')
					: t('The members could not be checked'),
				because: t('{0} is a gRPC proxy', names),
				evidence: failed
					? [failed.silence.message]
					: [t('A read through the proxy works. It does not show how many members are down.')],
				action: [manual(first.remedy)],
				impact: isFailing ? 'outage' : 'load',
			};
		}
	},
});
