import { t } from '../../../base/localize.ts';
import { cause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import { hostOf, isNamed, isUnspecified } from '../../../base/hosts.ts';
import { knownMembers } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { restart } from '../../../etcd/steps/steps.ts';

/** The server certificate is valid for the endpoint of this connection, but for none of the URLs that the member advertises. */
export default cause({
	id: 'etcd/advertised-name-uncertified',
	title: 'Server certificate lacks the advertised address',
	isProved: true,
	needs: ['certificates', 'memberLists'],
	explains: ['etcd/certificate-names-mismatch', 'etcd/endpoint-not-advertised'],
	*find(facts, findings) {
		const members = knownMembers(facts);
		const wrong = answersOf(facts.certificates).flatMap(reply => {
			const urls = members.find(({ id }) => id === reply.memberId)?.clientUrls ?? [];
			const names = reply.answer.chain[0]?.names ?? [];
			const isRefused = (url: string) =>
				url.startsWith('https:') && !isUnspecified(url) && !isNamed(hostOf(url), names);
			return reply.answer.nameMismatch === undefined && urls.length > 0 && urls.every(isRefused)
				? [{ ...reply, urls }]
				: [];
		});
		const explains = findingsAbout(findings, wrong);
		const first = explains.find(({ check }) => check === 'etcd/certificate-names-mismatch');
		if (first) {
			const affected = wrong.map(stepMember);
			yield {
				effect: t('Clients that use the member list cannot reach {0}', namesOf(wrong.map(nameOf))),
				because: t(
					'the server certificate is not valid for the advertised address {0}',
					namesOf(wrong.flatMap(({ urls }) => urls.map(hostOf))),
				),
				evidence: [first.message],
				action: [
					manual(first.remedy, { members: affected, replaceFiles: ['--cert-file', '--key-file'] }),
					restart(affected),
				],
				impact: 'load',
				...(first.anchor && { anchor: first.anchor }),
				explains,
			};
		}
	},
});
