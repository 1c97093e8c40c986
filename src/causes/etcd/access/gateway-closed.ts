import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import { findingsFrom } from '../../../engine/check.ts';
import { manual } from '../../../model/action.ts';
import { answersOf } from '../../../model/reply.ts';
import { gatewayFaultOf } from '../../../etcd/analysis/gateway.ts';
import { nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import gatewayUnusable from '../../../etcd/checks/network/gateway-unusable.ts';
import { restart } from '../../../etcd/steps/steps.ts';

/**
 * The JSON gateway is off or cannot reach its member. This is a cause if only some members are affected, or if no client
 * uses gRPC.
 */
export default cause({
	id: 'etcd/gateway-closed',
	title: 'Clients cannot use the JSON gateway',
	isProved: true,
	needs: ['jsonGateways'],
	explains: ['etcd/gateway-unusable'],
	*find(facts, findings) {
		for (const fault of ['off', 'broken'] as const) {
			const replies = answersOf(facts.jsonGateways).filter(({ answer }) => gatewayFaultOf(answer) === fault);
			const explains = findingsFrom(gatewayUnusable, findings).filter(
				({ data, severity }) => severity !== 'info' && data.fault === fault,
			);
			const [first] = explains;
			if (first) {
				const members = replies.map(stepMember);
				yield {
					effect: t('Clients that use HTTP and JSON cannot use {0}', namesOf(replies.map(nameOf))),
					because:
						fault === 'off'
							? t('the JSON gateway (enable-grpc-gateway) is off')
							: t('the JSON gateway cannot connect to its own member'),
					evidence: [first.message, t('Clients that use gRPC are not affected.')],
					action:
						fault === 'off'
							? [restart(members, { setFlags: ['--enable-grpc-gateway=true'] })]
							: [manual(first.remedy, { members, replaceFiles: ['--cert-file', '--key-file'] }), restart(members)],
					impact: 'load',
					// A gateway that is off was never used, but one that fails may have been.
					...(fault === 'broken' && { urgentIf: t('you use Patroni, APISIX or another HTTP client') }),
					...(first.anchor && { anchor: first.anchor }),
					explains,
				};
			}
		}
	},
});
