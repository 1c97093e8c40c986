import { ThemeIcon, type TreeItem } from 'vscode';
import type { CheckVerdict } from '../../engine/diagnose.ts';
import type { FactName } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { gradeFinding } from '../../report/grade.ts';
import type { SessionRun } from '../session.ts';
import { findingNodes } from './finding-node.ts';
import { severityIcon, treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';

/** The result of one check, with the reason if it is unknown. */
export class VerdictNode implements TreeNode {
	readonly check: string;
	readonly run: SessionRun;
	readonly verdict: CheckVerdict['verdict'];
	readonly #title: string;

	constructor(run: SessionRun, { check, verdict }: CheckVerdict, title: string) {
		this.#title = title;
		this.check = check;
		this.run = run;
		this.verdict = verdict;
	}

	item(): TreeItem {
		const reason = 'reason' in this.verdict ? this.verdict.reason : undefined;
		const title = this.#title;
		const findings = this.#findings();
		return treeItem({
			id: `${this.run.source.key}/check/${this.check}`,
			label: this.check,
			description: reason ?? title,
			tooltip: [title, this.check, ...(reason === undefined ? [] : [reason])].join('\n\n'),
			icon: this.#icon(findings[0]),
			contextValue: this.refusedRun ? 'verdict.refused' : 'verdict',
			children: findings.length > 0 ? 'closed' : 'none',
		});
	}

	children(): TreeNode[] {
		const prefix = `${this.run.source.key}/check/${this.check}`;
		return findingNodes(this.run, this.#findings(), prefix);
	}

	/** Facts that need more permissions, for the command that copies the role. */
	get missing(): readonly FactName[] {
		const { permissions } = this.run.report.refused ?? {};
		const missing = this.verdict.kind === 'unknown' ? this.verdict.missing : [];
		return missing.filter(fact => permissions?.[fact] !== undefined);
	}

	get refusedRun(): SessionRun | undefined {
		return this.missing.length > 0 ? this.run : undefined;
	}

	#findings(): readonly Finding[] {
		return this.verdict.kind === 'failed' ? this.verdict.findings : [];
	}

	#icon(first: Finding | undefined): ThemeIcon {
		switch (this.verdict.kind) {
			case 'failed':
				return severityIcon(first && gradeFinding(this.run.report, first));
			case 'passed':
				return severityIcon(undefined);
			case 'unknown':
				return new ThemeIcon('question');
			case 'notApplicable':
				return new ThemeIcon('circle-slash');
		}
	}
}
