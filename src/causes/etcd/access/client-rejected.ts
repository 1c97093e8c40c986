import { cause } from '../../../engine/cause.ts';
import { explainFailures } from '../../../etcd/analysis/request-explanations.ts';

/** The members are healthy, but a client sends requests that they do not accept. */
export default cause({
	id: 'etcd/client-rejected',
	title: 'etcd is rejecting client requests',
	isProved: true,
	needs: ['metrics'],
	uses: ['authentication', 'anonymousReads'],
	explains: ['etcd/requests-rejected'],
	find: explainFailures,
});
