import { ThemeColor, ThemeIcon } from 'vscode';
import { treeItem } from './item.ts';
import type { TreeNode } from './tree-node.ts';

const noteIcons = {
	error: new ThemeIcon('error', new ThemeColor('list.errorForeground')),
	loading: new ThemeIcon('loading~spin'),
	nothing: new ThemeIcon('dash'),
} as const;

export function noteNode(id: string, text: string, kind: keyof typeof noteIcons): TreeNode {
	return {
		item: () =>
			treeItem({ id: `${id}/note`, label: text, icon: noteIcons[kind], contextValue: 'kubeNote', children: 'none' }),
	};
}
