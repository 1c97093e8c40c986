import { ThemeIcon, type TreeItem } from 'vscode';
import type { CheckVerdict } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';
import type { SessionRun } from '../session.ts';
import { dayAndTime } from '../ui/time.ts';
import { checksInWords } from './cluster-words.ts';
import { treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';
import { VerdictNode } from './verdict-node.ts';

type Kind = CheckVerdict['verdict']['kind'];

const icons: Readonly<Record<Kind, string>> = {
	failed: 'list-unordered',
	unknown: 'question',
	passed: 'pass',
	notApplicable: 'circle-slash',
};

class VerdictGroupNode implements TreeNode {
	readonly run: SessionRun;
	readonly #kind: Kind;
	readonly verdicts: readonly CheckVerdict[];

	constructor(run: SessionRun, kind: Kind, verdicts: readonly CheckVerdict[]) {
		this.run = run;
		this.#kind = kind;
		this.verdicts = verdicts;
	}

	item(): TreeItem {
		const count = this.verdicts.length;
		return treeItem({
			id: `${this.run.source.key}/${this.#kind}`,
			label: wordOf(this.#kind),
			description: t('{0} {0|check|checks}', count),
			icon: new ThemeIcon(icons[this.#kind]),
			contextValue: this.refusedRun ? 'verdicts.refused' : 'verdicts',
			children: 'closed',
		});
	}

	/** For the command that copies the role with all missing permissions. */
	get refusedRun(): SessionRun | undefined {
		return this.#kind === 'unknown' && this.run.report.refused ? this.run : undefined;
	}

	async children(): Promise<TreeNode[]> {
		const { findTitle } = await import('./check-titles.ts');
		return this.verdicts.map(verdict => new VerdictNode(this.run, verdict, findTitle(verdict)));
	}
}

/** One row for all checks of a run. */
export class ChecksNode implements TreeNode {
	readonly diagnosedAt: number;
	readonly run: SessionRun;

	constructor(run: SessionRun, diagnosedAt: number) {
		this.diagnosedAt = diagnosedAt;
		this.run = run;
	}

	item(): TreeItem {
		const { source, report } = this.run;
		const description = checksInWords(report);
		return treeItem({
			id: `${source.key}/checks`,
			label: t('Checks'),
			description,
			tooltip: [description, t('diagnosed at {0}', dayAndTime(this.diagnosedAt))].join('\n'),
			icon: new ThemeIcon('checklist'),
			contextValue: this.refusedRun ? 'verdicts.refused' : 'verdicts',
			children: 'closed',
		});
	}

	/** For the command that copies the role with all missing permissions. */
	get refusedRun(): SessionRun | undefined {
		return this.run.report.refused ? this.run : undefined;
	}

	children(): TreeNode[] {
		return verdictGroups(this.run);
	}
}

/** Checks with findings first, then unknown ones, then the others. */
function verdictGroups(run: SessionRun): TreeNode[] {
	const kinds: readonly Kind[] = ['failed', 'unknown', 'passed', 'notApplicable'];
	const byKind = Map.groupBy(run.report.verdicts, ({ verdict }) => verdict.kind);
	return kinds.flatMap(kind => {
		const verdicts = byKind.get(kind);
		return verdicts ? [new VerdictGroupNode(run, kind, verdicts)] : [];
	});
}

function wordOf(kind: Kind): string {
	return { failed: t('With findings'), unknown: t('Unknown'), passed: t('Passed'), notApplicable: t('Not applicable') }[
		kind
	];
}
