import { isHttp, isLoopback } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import { findingsFrom } from '../../../engine/check.ts';
import { manual, type Step } from '../../../model/action.ts';
import type { Facts, Member } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { increasesOf, totalOf, watchOf } from '../../../etcd/analysis/counters.ts';
import { handledRequests, withMethod } from '../../../etcd/analysis/failed-requests.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import {
	endpointsOfMember,
	unusableUrlMessage,
	unusableUrls,
	type UnusableUrl,
} from '../../../etcd/analysis/unusable-urls.ts';
import { listedMember } from '../../../etcd/analysis/votes.ts';
import { restart } from '../../../etcd/steps/steps.ts';
import advertisedUrlUnusable from '../../../etcd/checks/network/advertised-url-unusable.ts';

const flag = 'advertise-client-urls';

/**
 * A member advertises a client URL that clients cannot use. Clients such as Patroni replace their endpoints with the URLs
 * in the member list.
 */
export default cause({
	id: 'etcd/advertised-url-wrong',
	title: 'Advertised client URL does not work',
	needs: ['statuses', 'memberLists'],
	uses: ['advertisedUrls', 'peerConnections', 'metrics'],
	explains: ['etcd/advertised-url-unusable', 'etcd/endpoint-not-advertised', 'etcd/certificate-names-mismatch'],
	*find(known, findings) {
		const facts = { advertisedUrls: [], peerConnections: [], metrics: [], ...known };
		const members = currentMembers(facts);
		const reported = findingsFrom(advertisedUrlUnusable, findings);
		const isReported = ({ member, url }: UnusableUrl): boolean =>
			reported.some(({ subject, data }) => subject.kind === 'member' && subject.id === member.id && data.url === url);
		const wrong = unusableUrls(members, facts).filter(each => each.which !== undefined && isReported(each));
		const first = wrong.find(({ isForeign }) => isForeign) ?? wrong[0];
		if (!first) {
			return;
		}
		const affected = [...new Set(wrong.map(({ member }) => member))];
		const names = namesOf(affected.map(({ name, id }) => name || id));
		const froms = affected.map(({ id }) => ({ memberId: id, endpoint: '' }));
		const isUrgent =
			first.isForeign || isListInUse(facts) || (members.length > 1 && affected.length === members.length);
		yield {
			about: names,
			effect: t('Clients that use the member list cannot reach {0}', names),
			because: t('{0} advertises {1}, {2}', first.member.name || first.member.id, first.url, first.which ?? ''),
			evidence: wrong.map(unusableUrlMessage),
			action: affected.flatMap(member => correct(member, facts)),
			reliesOn: { oneLife: froms },
			impact: isUrgent ? 'workloads' : 'load',
			anchor: etcdFlagAnchor([flag], { memberName: first.member.name }),
			// A certificate that is not valid for the endpoint is a fault of its own.
			explains: findingsAbout(findings, froms).filter(
				({ check, severity }) => check !== 'etcd/certificate-names-mismatch' || severity !== 'error',
			),
		};
	},
});

/** A diagnosis asks each member once or twice. */
function isListInUse({ metrics }: Pick<Facts, 'metrics'>): boolean {
	const watches = answersOf(metrics).flatMap(reply => watchOf(reply) ?? []);
	return watches.some(watch => totalOf(withMethod(increasesOf(watch, handledRequests), 'MemberList')) >= 5);
}

/** A loopback address is right only for a cluster on one host. */
function correct(member: Member, facts: Pick<Facts, 'statuses' | 'memberLists'>): Step[] {
	const isOneHost = currentMembers(facts).every(({ peerUrls }) => peerUrls.every(isLoopback));
	const reached = endpointsOfMember(member, facts);
	const url = reached.find(
		each => isHttp(each) && !member.clientUrls.includes(each) && (isOneHost || !isLoopback(each)),
	);
	const listed = listedMember(member);
	const target = { ...listed, endpoint: reached[0] ?? listed.endpoint };
	if (url !== undefined) {
		return [restart([target], { setFlags: [`--${flag}=${url}`] })];
	}
	return [
		manual(
			t(
				'Set --advertise-client-urls of {0} to an address in its --listen-client-urls that clients can reach.',
				target.name,
			),
		),
		restart([target]),
	];
}
