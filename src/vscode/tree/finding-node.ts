import type { TreeItem } from 'vscode';
import { findingKey, type Finding } from '../../model/finding.ts';
import { gradeFinding } from '../../report/grade.ts';
import { isAboutMember, shortMemberLabel } from '../../report/member-label.ts';
import { labelProblem } from '../../report/page/problem-label.ts';
import { severityWord } from '../../report/report-words.ts';
import { t } from '../../base/localize.ts';
import { findFixAction } from '../findings/fix-action.ts';
import type { SessionRun } from '../session.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';
import { adviceFor } from '../../engine/cause-of-finding.ts';

interface FindingLook {
	readonly isBelowTitle: boolean;
	/** Whether its icon shows how urgent it is, instead of its severity. */
	readonly isGraded: boolean;
	/** No row above it names its object. */
	readonly isNamed?: boolean;
}

/** VS Code can keep the arguments of a row's command forever, so they must not hold the facts of a run. */
export interface FindingReference {
	readonly cluster: string;
	readonly findingKey: string;
}

/** Their IDs do not depend on their order, so that a selected row stays the same finding. */
export function findingNodes(
	run: SessionRun | undefined,
	findings: readonly Finding[],
	parentId: string,
	look?: FindingLook,
): TreeNode[] {
	// In a run of an earlier release, two findings can have the same key.
	const distinct = new Map(findings.map(finding => [findingKey(finding), finding]));
	return run
		? [...distinct].map(([key, finding]) => new FindingNode(run, finding, `${parentId}/finding/${key}`, look))
		: [];
}

/** A finding; a click opens its line in a file, or else its card on the page. */
export class FindingNode implements TreeNode {
	readonly run: SessionRun;
	readonly finding: Finding;
	readonly #id: string;
	readonly #look: FindingLook;

	constructor(
		run: SessionRun,
		finding: Finding,
		id: string,
		look: FindingLook = { isBelowTitle: false, isGraded: true },
	) {
		this.#look = look;
		this.run = run;
		this.finding = finding;
		this.#id = id;
	}

	get repair() {
		return findFixAction(this.run, this.finding);
	}

	item(): TreeItem {
		const { message, severity, check } = this.finding;
		const { source, report } = this.run;
		const member = report.members.find(each => isAboutMember(this.finding, each));
		// The address of a member would hide the rest; the tooltip has it.
		const brief = message.replace(/ ?[(（]https?:[^\s()（）]*[)）]/, '');
		const subject = member ? shortMemberLabel(member, report.members) : brief;
		const name = member?.name || member?.endpoint || brief;
		const rest =
			this.#look.isBelowTitle && brief.startsWith(name) ? brief.slice(name.length).replace(/^[:： ]+/, '') : brief;
		const { title } = this.finding;
		const named = this.#look.isNamed ? labelProblem({ title, findings: [this.finding] }) : title;
		const reference: FindingReference = { cluster: source.key, findingKey: findingKey(this.finding) };
		return treeItem({
			id: this.#id,
			label: this.#look.isBelowTitle ? subject : named,
			description: rest,
			tooltip: [
				`${severityWord(severity)}: ${message}`,
				`→ ${adviceFor(this.run.report, this.finding)}`,
				`${check}, ${source.name}`,
			].join('\n\n'),
			icon: severityIcon(this.#look.isGraded ? gradeFinding(report, this.finding) : severity),
			contextValue: this.repair ? 'finding.fixable' : this.finding.change ? 'finding.changeable' : 'finding',
			command: { command: 'quorum.showFinding', title: t('Show'), arguments: [reference] },
			children: 'none',
		});
	}
}
