import { parseToml } from '../../config/parse/toml.ts';
import type { ConfigNode } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import { isContainerdField } from './listed-fields.ts';
import { isTrivial, listedValue, masked } from './listed.ts';
import { maskComment, maskedLines } from './mask-command.ts';

const stringOrComment = /"""(?:\\[^]|[^\\])*?"{3,5}|'''[^]*?'{3,5}|"(?:\\.|[^"\\\n])*"|'[^'\n]*'|#.*/g;

/** containerd's configuration with the same lines, and only the values of listed keys. Undefined if it is not valid. */
export function maskToml(text: string): string | undefined {
	const { root, error, find } = parseToml(text);
	if (error) {
		return undefined;
	}
	const ranges = [...unlistedPaths(root, [])].map(path => find(path, 'value')).sort((a, b) => a.start - b.start);
	const parts = ranges.map(({ start, end }, index) => {
		const written = text.slice(start, end);
		const value = written.includes('\n') ? `"""${maskedLines(written)}"""` : `"${masked}"`;
		return text.slice(ranges[index - 1]?.end, start) + value;
	});
	// The name of a table can be a URL with a login.
	return (parts.join('') + text.slice(ranges.at(-1)?.end)).replace(stringOrComment, token =>
		token.startsWith('#') ? maskComment(token) : listedValue(token) === token ? token : `"${masked}"`,
	);
}

function* unlistedPaths(node: ConfigNode, path: YamlPath): Generator<YamlPath> {
	if (node.kind === 'map') {
		for (const { key, value } of node.entries) {
			yield* unlistedPaths(value, [...path, key]);
		}
	} else if (node.kind === 'list') {
		for (const [index, item] of node.items.entries()) {
			yield* unlistedPaths(item, [...path, index]);
		}
	} else {
		const isListed = isContainerdField(path.filter(step => typeof step === 'string'));
		if (isListed ? listedValue(node.text) !== node.text : !isTrivial(node.text)) {
			yield path;
		}
	}
}
