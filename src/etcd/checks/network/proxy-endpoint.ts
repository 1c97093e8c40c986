import { check } from '../../../engine/check.ts';
import { answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** A gRPC proxy lists only itself and forwards each request to any member, so it hides members that are down. */
export default check({
	id: 'etcd/proxy-endpoint',
	title: 'Endpoint is a gRPC proxy',
	remedy: 'Diagnose with the client URLs of the members. They are the endpoints in the command line of the proxy.',
	severity: 'warning',
	needs: ['endpoints', 'memberLists'],
	*run({ endpoints, memberLists }) {
		for (const { url } of endpoints.filter(({ isProxy }) => isProxy)) {
			yield {
				message: t('{0} is a gRPC proxy, not a member.', url),
				severity: endpoints.every(({ isProxy }) => isProxy) ? 'warning' : 'info',
				subject: { kind: 'member', endpoint: url },
			};
		}
		yield* answered(memberLists, 'memberLists');
	},
});
