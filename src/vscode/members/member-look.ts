import type { Finding, Severity } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { roleWord } from '../../report/report-words.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { memberProperties } from './member-properties.ts';
import { podStateOf } from './member-pods.ts';

export interface MemberLook {
	readonly words: readonly string[];
	readonly icon: string;
	/** The color of the icon. */
	readonly severity: Severity | undefined;
}

/** The row of a member. Only a member that responds now has the star of the leader. `findings`: its own, the worst first. */
export function memberLook(
	member: MemberSummary,
	{ health, facts }: Pick<ClusterState, 'health' | 'facts'>,
	findings: readonly Finding[],
): MemberLook {
	const { reachable, asked, role, isLeaderless } = member;
	const worst = findings.find(each => each.severity !== 'info')?.severity;
	const pod = podStateOf(member, facts);
	if (pod && !asked) {
		const severity = pod.level === 'error' ? 'error' : worst;
		const icon = !health.isLive ? 'history' : pod.level === 'healthy' ? 'vm-active' : 'question';
		return { words: [pod.text], icon: severity ?? icon, severity };
	}
	const isLeader = reachable && role === 'leader';
	const words = memberProperties(member, facts, isLeader && !health.isLive ? t('was leader') : roleWord(member));
	const severity = asked && !reachable ? 'error' : (worst ?? (isLeaderless ? 'warning' : undefined));
	if (isLeader && health.isLive) {
		return { words, icon: 'star-full', severity };
	}
	return { words, icon: severity ?? (!health.isLive ? 'history' : reachable ? 'vm-active' : 'vm-outline'), severity };
}
