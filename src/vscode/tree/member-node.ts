import { ThemeIcon, type TreeItem } from 'vscode';
import { findingsOf } from '../../engine/report.ts';
import type { Finding } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { shortMemberLabel } from '../../report/member-label.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { isAboutMember } from '../members/member-properties.ts';
import { memberLook } from '../members/member-look.ts';
import { memberTargetOf, type MemberTarget } from '../members/member-of.ts';
import { membersOf } from '../members/member-pods.ts';
import { asOf } from '../ui/time.ts';
import { FindingNode } from './finding-node.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';
import { isMemberUnresponsive } from '../nodes/unresponsive.ts';

/** A member with role, version, size, and alarms. A click shows its details; its children are its findings. */
export class MemberNode implements TreeNode, MemberTarget {
	readonly key: string;
	readonly memberId: string;
	readonly memberName: string;
	readonly endpoint: string;
	readonly #state: ClusterState;
	readonly #member: MemberSummary;
	readonly #id: string;

	constructor(key: string, state: ClusterState, member: MemberSummary) {
		this.key = key;
		this.memberId = member.id;
		this.memberName = member.name;
		this.endpoint = member.endpoint;
		this.#state = state;
		this.#member = member;
		// Pods can advertise the same URL.
		this.#id = `${key}/member/${member.id || `${member.name}/${member.endpoint}`}`;
	}

	item(): TreeItem {
		const { name, id, endpoint } = this.#member;
		const { health, shown } = this.#state;
		const findings = this.#findings();
		const { words, icon, severity } = memberLook(this.#member, this.#state, findings);
		const description = words.join(', ');
		const age = health.isLive || health.at === undefined ? '' : asOf(health.at);
		const isFile = ['import', 'recording', 'nodes', 'statefulset'].includes(shown?.source.kind ?? '');
		const running = isMemberUnresponsive(this.#member) ? 'member.running.unresponsive' : 'member.running';
		return treeItem({
			id: this.#id,
			label: shortMemberLabel(this.#member, membersOf(this.#state)),
			description,
			tooltip: [name, description, id, endpoint, age].filter(line => line !== '').join('\n'),
			icon: new ThemeIcon(icon, severity && severityIcon(severity).color),
			contextValue: isFile ? 'member' : running,
			command: {
				command: 'quorum.showMember',
				title: t('Show'),
				arguments: [memberTargetOf(this.key, this.#member)],
			},
			children: findings.length > 0 ? 'closed' : 'none',
		});
	}

	children(): TreeNode[] {
		const { run } = this.#state;
		return run ? this.#findings().map((finding, index) => new FindingNode(run, finding, `${this.#id}/${index}`)) : [];
	}

	#findings(): Finding[] {
		const { run } = this.#state;
		return run ? findingsOf(run.report).filter(finding => isAboutMember(finding, this.#member)) : [];
	}
}
