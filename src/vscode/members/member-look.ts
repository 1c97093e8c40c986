import { findMissingComponent } from '../../app/browse/control-plane-rows.ts';
import { decideMark, findWorstMark, joinWords, type Mark, type Row } from '../../app/browse/rows.ts';
import { keepSystemPods, readSeen } from '../../app/browse/seen.ts';
import { t } from '../../base/localize.ts';
import { findingsOf } from '../../engine/report.ts';
import { controlPlaneOf } from '../../kubernetes/analysis/control-plane.ts';
import type { Facts } from '../../model/facts.ts';
import { findingKey, type Finding } from '../../model/finding.ts';
import { describeLapseBriefly, type LiveMember } from '../../report/live-member.ts';
import { isAboutMember, shortMemberLabel } from '../../report/member-label.ts';
import { isCheckOfEtcd } from '../../report/page/layout.ts';
import { roleWord } from '../../report/report-words.ts';
import type { ClusterHealth, ClusterState } from '../clusters/cluster.ts';
import { membersOf, podOf, podStateOf } from './member-pods.ts';
import { memberProperties } from './member-properties.ts';

type Shown = Pick<ClusterState, 'health' | 'facts' | 'members' | 'shown'>;

/** The row of a member, of a connection or of a context. */
export interface MemberRow {
	readonly member: LiveMember;
	readonly label: string;
	/** Why it fails comes first. */
	readonly words: readonly string[];
	/** `old`: it was healthy when it was last seen. */
	readonly mark: Mark | 'old';
	/** Whether it responds, or else its pod is ready; undefined if that is not known. */
	readonly isUp: boolean | undefined;
	readonly isLeader: boolean;
	/** Its own and those of its pod, the worst first. */
	readonly findings: readonly Finding[];
}

export function listMemberRows({ health, shown, ...state }: Shown): MemberRow[] {
	const facts = keepSystemPods(state.facts);
	const members = membersOf({ members: state.members, facts });
	const all = shown ? findingsOf(shown.report) : [];
	const graded = shown ? readSeen(shown.collected, shown.report).problems : [];
	return members.map(member => {
		const pod = podOf(member, facts);
		const isOfPod = ({ subject: about }: Finding) =>
			about.kind === 'object' &&
			about.kindName === 'Pod' &&
			about.name === pod?.name &&
			about.namespace === pod.namespace;
		const isOwn = (finding: Finding) => isAboutMember(finding, member) || isOfPod(finding);
		const [findings, problems] = [all.filter(isOwn), graded.filter(isOwn)];
		const own = describeMember(member, facts, health);
		// Once a check reports its failure, the grade decides: one of five members can wait.
		const isReported =
			own.mark === 'error' && findings.some(({ severity, isHygiene }) => severity === 'error' && !isHygiene);
		const mark = findWorstMark([isReported ? 'warning' : own.mark, decideMark(problems)]);
		const [first = ''] = own.words;
		const hasOnlyRole = own.mark === 'healthy' && (!member.asked || first === roleWord(member));
		return {
			member,
			label: shortMemberLabel(member, members),
			words: mark === 'error' && hasOnlyRole && problems[0] ? [problems[0].title, ...own.words] : own.words,
			mark: mark === 'healthy' && !health.isLive ? 'old' : mark,
			// A kubelet that has lost etcd cannot report that its pod is no longer ready.
			isUp: problems.some(({ check }) => check === 'kubernetes/etcd-peer-lost') && !member.asked ? false : own.isUp,
			isLeader: member.reachable && member.role === 'leader',
			findings,
		};
	});
}

function describeMember(
	member: LiveMember,
	facts: Partial<Facts>,
	health: ClusterHealth,
): Pick<MemberRow, 'words' | 'isUp'> & { readonly mark: Mark } {
	const { reachable, asked, role, isLeaderless } = member;
	const { silence, last } = describeLapseBriefly(member);
	const before = last === undefined ? [] : [last];
	if (silence !== undefined) {
		// One that is still reachable hangs, and its request has not timed out yet.
		const words = [...memberProperties(member, facts, silence), ...before];
		return { words, mark: reachable ? 'warning' : 'error', isUp: false };
	}
	const pod = asked ? undefined : podStateOf(member, facts);
	if (pod) {
		const isUp = pod.level === 'unknown' ? undefined : pod.level === 'healthy';
		return { words: [pod.text, ...before], mark: pod.level, isUp };
	}
	const word = reachable && role === 'leader' && !health.isLive ? t('was leader') : roleWord(member);
	return {
		words: [...memberProperties(member, facts, word), ...before],
		mark: !asked ? 'unknown' : !reachable ? 'error' : isLeaderless ? 'warning' : 'healthy',
		isUp: asked ? reachable : undefined,
	};
}

/** The row above the members of a context: `1/3 · cp-1 no leader`. Without members, etcd as the API server sees it. */
export function makeEtcdSection({ facts, shown }: Shown, rows: readonly MemberRow[]): Row | undefined {
	const plane = controlPlaneOf(keepSystemPods(facts));
	const isKnown = plane && (plane.storage.level !== 'unknown' || plane.storageUrls.length > 0);
	if (!shown || (!isKnown && rows.length === 0)) {
		return undefined;
	}
	const ofMembers = new Set(rows.flatMap(({ findings }) => findings.map(findingKey)));
	const findings = readSeen(shown.collected, shown.report).problems.filter(
		each => !ofMembers.has(findingKey(each)) && (isCheckOfEtcd(each.check) || findMissingComponent(each) === 'etcd'),
	);
	const isCounted = rows.length > 0 && rows.every(({ isUp }) => isUp !== undefined);
	const storage = plane && (!isCounted || plane.storage.level === 'error') ? plane.storage : undefined;
	const failing = rows.filter(({ mark, isUp, member }) => mark === 'error' || isUp === false || member.isLeaderless);
	return {
		id: 'etcd',
		label: t('etcd'),
		description: joinWords(
			isCounted && `${rows.filter(({ isUp }) => isUp).length}/${rows.length}`,
			...new Set(failing.toSorted((a, b) => Number(a.isUp === true) - Number(b.isUp === true)).map(describeBriefly)),
			storage?.text,
			failing.length === 0 && findings[0]?.title,
		),
		mark: findWorstMark([
			decideMark(findings),
			storage?.level ?? 'healthy',
			...rows.map(({ mark }) => (mark === 'old' ? 'healthy' : mark)),
		]),
		details: plane?.storageNote === undefined ? [] : [plane.storageNote, ...plane.storageUrls],
		findings,
	};
}

/** Without the seconds of a silence, for which the row and all members would be redrawn each second. */
function describeBriefly({ label, member, findings, words: [first = ''] }: MemberRow): string {
	const isSilent = member.silentSince !== undefined || (member.asked && !member.reachable);
	// A title can be long, and often all members have it.
	return findings.some(({ title }) => title === first) ? first : `${label} ${isSilent ? t('no response') : first}`;
}
