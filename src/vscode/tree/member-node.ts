import { ThemeIcon, type TreeItem } from 'vscode';
import { findingsOf } from '../../engine/diagnose.ts';
import type { Finding } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { shortMemberLabel } from '../../report/member-label.ts';
import { memberProperties } from '../member-properties.ts';
import type { SessionRun } from '../session.ts';
import { asOf } from '../time.ts';
import { FindingNode, isAboutMember } from './finding-node.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';

/** A member with role, version, size, and alarms; its children are its findings. */
export class MemberNode implements TreeNode {
	/** IDs of cluster and member, for the commands of its menu. */
	readonly key: string;
	readonly memberId: string;
	readonly #run: SessionRun;
	readonly #member: MemberSummary;

	constructor(run: SessionRun, member: MemberSummary) {
		this.key = run.source.key;
		this.memberId = member.id;
		this.#run = run;
		this.#member = member;
	}

	item(): TreeItem {
		const { name, id, endpoint, reachable, asked, role } = this.#member;
		const findings = this.#findings();
		const description = memberProperties(this.#member, this.#run.collected.facts).join(', ');
		return treeItem({
			id: `${this.#run.source.key}/member/${id || endpoint}`,
			label: shortMemberLabel(this.#member, this.#run.report.members),
			description,
			tooltip: [name, description, id, endpoint, asOf(this.#run.report.takenAt)].filter(line => line !== '').join('\n'),
			icon:
				role === 'leader' && reachable
					? new ThemeIcon('star-full', findings[0] && severityIcon(findings[0].severity).color)
					: findings[0]
						? severityIcon(findings[0].severity)
						: new ThemeIcon(reachable ? 'vm-active' : asked ? 'vm-outline' : 'question'),
			contextValue: this.#run.source.kind === 'connection' ? 'member.connection' : 'member',
			children: findings.length > 0 ? 'closed' : 'none',
		});
	}

	children(): TreeNode[] {
		const prefix = `${this.#run.source.key}/member/${this.#member.id || this.#member.endpoint}`;
		return this.#findings().map((finding, index) => new FindingNode(this.#run, finding, `${prefix}/${index}`));
	}

	#findings(): Finding[] {
		return findingsOf(this.#run.report).filter(finding => isAboutMember(finding, this.#member));
	}
}
