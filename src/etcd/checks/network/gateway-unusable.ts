import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { gatewayFaultOf, gatewayMessage, isUnused } from '../../analysis/gateway.ts';
import { check } from '../../../engine/check.ts';
import { answered, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Clients without gRPC, such as APISIX and Patroni, need the JSON gateway. With a configuration file, older versions leave it off. */
export default check({
	id: 'etcd/gateway-unusable',
	title: 'JSON gateway does not serve clients',
	remedy: 'If clients use HTTP, set enable-grpc-gateway to true.',
	needsRestart: true,
	severity: 'info',
	needs: ['jsonGateways'],
	helps: ['metrics'],
	*run({ jsonGateways, metrics }) {
		const replies = yield* answered(jsonGateways, 'jsonGateways');
		const works = replies.some(({ answer }) => gatewayFaultOf(answer) === undefined);
		// Kubernetes needs no gateway, so a cluster that other clients use is sound without it.
		const severity = works || isUnused(metrics) ? 'warning' : 'info';
		for (const reply of replies) {
			const fault = gatewayFaultOf(reply.answer);
			const found = { message: gatewayMessage(reply), subject: subjectOf(reply), data: { fault } };
			switch (fault) {
				case 'off':
					yield { ...found, severity, anchor: etcdFlagAnchor(['enable-grpc-gateway', 'config-file'], reply) };
					break;
				case 'broken':
					yield {
						...found,
						severity,
						remedy: t(
							'The gateway connects to its member with the server certificate. Reissue that with the extended key usages serverAuth and clientAuth, from a CA that the member trusts.',
						),
						anchor: etcdFlagAnchor(['cert-file'], reply),
					};
					break;
				case 'common-name':
					yield {
						...found,
						remedy: t('Give clients that use HTTP a certificate without a common name, and a user with a password.'),
					};
					break;
				case undefined:
			}
		}
	},
});
