import { ThemeIcon, type TreeItem } from 'vscode';
import { t } from '../../base/localize.ts';
import { lacksSsh } from '../../procedures/find-place.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { listMemberRows, type MemberRow } from '../members/member-look.ts';
import { memberTargetOf, type MemberTarget } from '../members/member-of.ts';
import { isMemberUnresponsive } from '../nodes/unresponsive.ts';
import { asOf } from '../ui/time.ts';
import { findingNodes } from './finding-node.ts';
import { markIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';

export function memberNodes(key: string, state: ClusterState, rows = listMemberRows(state)): TreeNode[] {
	return rows.map(row => new MemberNode(key, state, row));
}

/** A member with role, version, size, and alarms. A click shows its details; its children are its findings. */
class MemberNode implements TreeNode, MemberTarget {
	readonly key: string;
	readonly memberId: string;
	readonly memberName: string;
	readonly endpoint: string;
	readonly state: ClusterState;
	readonly row: MemberRow;
	readonly #id: string;

	constructor(key: string, state: ClusterState, row: MemberRow) {
		const { id, name, endpoint } = row.member;
		this.key = key;
		this.memberId = id;
		this.memberName = name;
		this.endpoint = endpoint;
		this.state = state;
		this.row = row;
		// Pods can advertise the same URL, and members of separate clusters can have the same ID.
		const isUnique = id !== '' && state.members.filter(each => each.id === id).length < 2;
		this.#id = `${key}/member/${isUnique ? id : `${name}/${endpoint}`}`;
	}

	item(): TreeItem {
		const { member, label, words, mark, isLeader, findings } = this.row;
		const { health, shown } = this.state;
		const description = words.join(', ');
		const age = health.isLive || health.at === undefined ? '' : asOf(health.at);
		const isFile = ['import', 'recording', 'bundle', 'nodes', 'statefulset'].includes(shown?.source.kind ?? '');
		const offersNodes = isMemberUnresponsive(member) && !lacksSsh(this.state.facts);
		const running = offersNodes ? 'member.running.unresponsive' : 'member.running';
		const icon = markIcon(mark);
		return treeItem({
			id: this.#id,
			label,
			description,
			tooltip: [member.name, description, member.id, member.endpoint, age].filter(line => line !== '').join('\n'),
			icon: isLeader && mark === 'healthy' ? new ThemeIcon('star-full', icon.color) : icon,
			contextValue: isFile ? 'member' : running,
			command: { command: 'quorum.showMember', title: t('Show'), arguments: [memberTargetOf(this.key, member)] },
			children: findings.length > 0 ? 'closed' : 'none',
		});
	}

	children(): TreeNode[] {
		return findingNodes(this.state.shown, this.row.findings, this.#id);
	}
}
