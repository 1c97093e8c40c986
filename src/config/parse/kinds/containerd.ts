import { rootOf } from '../../analysis/config-tree.ts';
import { configVersionOf } from '../../schema/runtime/containerd.ts';
import { nothingRead, textConfig, type Reading } from '../document.ts';
import type { SourceFile } from '../source.ts';
import { findFenceError } from '../stray-lines.ts';
import { mayBeTemplate } from '../template.ts';
import { parseToml } from '../toml.ts';
import type { ConfigDocument, ConfigNode } from '../../../model/facts.ts';
import { isRegistryHosts } from '../../analysis/relevance.ts';

/** Reads containerd's `config.toml`, a file that it imports, or a `hosts.toml`. */
export function readContainerd(file: SourceFile): Reading {
	const { root, error: first, find } = parseToml(file.text);
	const fence = first && findFenceError(file.text);
	const error = fence ?? first;
	if (error && mayBeTemplate(file.text, error.start)) {
		return { ...nothingRead, problems: [{ path: file.path, kind: 'template' }] };
	}
	const config = {
		...containerdDocumentOf(file, root),
		errors: error ? [error.message] : [],
		...(fence && { stray: 'fence' as const }),
	};
	return { ...nothingRead, documents: [{ id: config.id, syntax: error ? [error] : [], find }], configs: [config] };
}

/** The version of the format is the `apiVersion` of the document, because it selects the table of keys. */
export function containerdDocumentOf(file: SourceFile, root: ConfigNode): ConfigDocument {
	const document = textConfig(isRegistryHosts(file.text, file.path) ? 'containerd/hosts' : 'containerd', file, root);
	return { ...document, apiVersion: String(configVersionOf(rootOf(document))) };
}
