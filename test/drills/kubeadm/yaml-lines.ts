/** Finds the fields of a manifest, a kubeconfig or the configuration of the kubelet. */
import { isMap, isPair, LineCounter, parseDocument, visit } from 'yaml';
import type { TargetKind } from '../drill.ts';
import type { SettingLine } from '../targets/setting-lines.ts';

/** Each line with a value, named by its path. An item of a list is named by its `name`. */
export function findYamlLines(path: string, text: string, kind: TargetKind): SettingLine[] {
	const lineCounter = new LineCounter();
	const lines = text.split('\n');
	const found: SettingLine[] = [];
	visit(parseDocument(text, { lineCounter }), {
		Scalar(role, node, parents) {
			const index = lineCounter.linePos(node.range?.[0] ?? 0).line - 1;
			const parts = /^(\s*(?:- )?)(?:([\w-]+)(: ))?(.+)$/.exec(lines[index]);
			if (role === 'key' || !parts) return;
			const [, before, key = '', between = '', value] = parts;
			const keys = parents.filter(isPair).map(pair => String(pair.key));
			const item = parents.filter(isMap).findLast(map => map.has('mountPath') || map.has('hostPath'));
			const name = [...keys, ...(item ? [item.get('name')] : [])].join('.');
			// A plain word, such as "path", is in many sentences.
			const words = keys.slice(-1).map(last => (/[A-Z-]/.test(last) ? last : keys.slice(-2).join('.')));
			const write = (newKey: string, newValue: string) => before + newKey + between + newValue;
			found.push({ name, kind, words, key, value, path, index, write });
		},
	});
	return found;
}
