import { MarkdownString, ThemeColor, ThemeIcon, TreeItem, TreeItemCollapsibleState, type Command } from 'vscode';
import type { Mark } from '../../app/browse/rows.ts';
import type { Severity } from '../../model/finding.ts';
import type { ContextValue } from './context-values.ts';
import { literal } from '../../report/markdown-text.ts';

export interface Look {
	readonly id: string;
	readonly label: string;
	/** Shown after the label, and read by screen readers. */
	readonly description?: string;
	readonly icon: ThemeIcon;
	readonly tooltip?: string;
	readonly contextValue: ContextValue;
	readonly command?: Command;
	readonly children: 'none' | 'open' | 'closed';
}

const states = {
	none: TreeItemCollapsibleState.None,
	open: TreeItemCollapsibleState.Expanded,
	closed: TreeItemCollapsibleState.Collapsed,
} as const;

/** Requires an ID and a label for screen readers. */
export function treeItem(look: Look): TreeItem {
	const { label, description, tooltip, contextValue, command } = look;
	const item = new TreeItem(label, states[look.children]);
	item.id = look.id;
	item.iconPath = look.icon;
	item.accessibilityInformation = { label: description ? `${label}, ${description}` : label };
	// Plain text, so that content from a cluster cannot create links or formatting.
	const lines = (tooltip ?? (description ? `${label} – ${description}` : label)).split('\n');
	item.tooltip = new MarkdownString(lines.map(literal).join('  \n'));
	return Object.assign(item, {
		...(description !== undefined && { description }),
		contextValue,
		...(command && { command }),
	});
}

export function severityIcon(severity: Severity | undefined): ThemeIcon {
	switch (severity) {
		case 'error':
			return new ThemeIcon('error', new ThemeColor('list.errorForeground'));
		case 'warning':
			return new ThemeIcon('warning', new ThemeColor('list.warningForeground'));
		case 'info':
			return new ThemeIcon('info');
		case undefined:
			return new ThemeIcon('pass', new ThemeColor('testing.iconPassed'));
	}
}

/** Only errors and warnings have their color. `old`: it was healthy when it was last seen. */
export function markIcon(mark: Mark | 'old'): ThemeIcon {
	if (mark === 'error' || mark === 'warning' || mark === 'healthy') {
		return severityIcon(mark === 'healthy' ? undefined : mark);
	}
	return new ThemeIcon({ unready: 'circle-slash', unknown: 'question', old: 'history' }[mark]);
}
