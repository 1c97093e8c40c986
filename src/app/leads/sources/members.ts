import { formatBytes } from '../../../base/bytes.ts';
import { hostOf } from '../../../base/hosts.ts';
import { once } from '../../../base/memoize.ts';
import { newestOf, samplesOf, sampleValue } from '../../../etcd/analysis/counters.ts';
import { readHistories } from '../../../etcd/analysis/history/member-history.ts';
import { nameOf } from '../../../etcd/analysis/names.ts';
import { validFrom } from '../../../model/certificate-age.ts';
import type { Facts, From } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { summarizeMembers } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { memberStates } from '../../states/sources/members.ts';
import { nameNode, type Change, type LeadSource, type Part, type Sheet } from '../lead-source.ts';

/** Certificates that are issued this soon after their CA are the first ones. Quorum default. */
const setUpMs = 900_000;

function findParts(facts: Partial<Facts>, findings: readonly Finding[]): Part[] {
	const histories = once(() => readHistories(facts));
	return findings.flatMap(({ check, subject }): Part[] => {
		if (subject.kind !== 'member') {
			return [];
		}
		const { endpoint, name = '' } = subject;
		const node = nameMember(facts, { endpoint, memberName: name });
		const since = histories().find(({ member }) => member.endpoint === endpoint)?.stoppedAt;
		return [{ component: 'etcd', node, layer: 'etcd', isDown: check === 'etcd/member-unreachable', since }];
	});
}

function listChanges(facts: Partial<Facts>): Change[] {
	const { now = 0, certificates = [] } = facts;
	// Reports give times from the start of the run, and a history from its end.
	const starts = readHistories(facts).flatMap(({ member, lastStart, at }): Change[] =>
		lastStart === undefined
			? []
			: [
					{
						kind: 'start',
						name: 'etcd',
						node: nameMember(facts, member),
						at: now - (at - lastStart),
						components: ['etcd'],
					},
				],
	);
	// The time of the file says more.
	const issued = answersOf(facts.hosts ? [] : certificates).flatMap(reply =>
		reply.answer.chain
			.slice(0, 1)
			.map((leaf): Change => ({ kind: 'certificate', name: '', node: nameMember(facts, reply), at: validFrom(leaf) })),
	);
	const authorities = [
		...(facts.ownCertificates ?? []).flatMap(({ use, certificate }) => (use === 'authority' ? [certificate] : [])),
		...(facts.kubernetesCertificates?.authorities ?? []),
	];
	return [...starts, ...issued.filter(({ at }) => authorities.every(each => at > validFrom(each) + setUpMs))];
}

function nameMember(facts: Partial<Facts>, from: From): string {
	return nameNode(facts, nameOf(from), hostOf(from.endpoint));
}

function readSheets(facts: Partial<Facts>): Sheet[] {
	const members = summarizeMembers(facts).filter(({ reachable }) => reachable);
	return members.map(({ name, endpoint, version, quotaBytes }): Sheet => {
		const isOwn = (reply: From): boolean => reply.endpoint === endpoint;
		const samples = answersOf(facts.metrics ?? [])
			.filter(isOwn)
			.flatMap(newestOf);
		const values: (readonly [string, string | number | undefined])[] = [
			['version', version],
			['--quota-backend-bytes', quotaBytes && formatBytes(quotaBytes)],
			['LimitNOFILE', sampleValue(samples, 'process_max_fds')],
			['issuer', answersOf(facts.certificates ?? []).find(isOwn)?.answer.chain[0]?.issuer],
			...samplesOf(samples, 'etcd_server_feature_enabled').map(
				({ labels, value }) => [`--feature-gates ${labels['name']}`, String(value === 1)] as const,
			),
		];
		return {
			node: nameMember(facts, { memberName: name, endpoint }),
			component: 'etcd',
			kind: 'status',
			aliases: [name, hostOf(endpoint)],
			settings: new Map(
				values.flatMap(([key, value]) => (value === undefined ? [] : [[key, { value: String(value) }]])),
			),
			isPartial: true,
		};
	});
}

/** What the endpoints of etcd show. */
export const memberSource: LeadSource = {
	findParts,
	readSheets,
	listChanges,
	states: memberStates,
};
