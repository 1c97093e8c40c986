import { ExpectedError } from '../../../base/errors.ts';
import { fieldAt, rootOf, scalarOf, textAt, type Site } from '../../analysis/config-tree.ts';
import {
	configVersionOf,
	criDisablerOf,
	criTableOf,
	fullNameInVersion1,
	stringsOf,
} from '../../schema/runtime/containerd.ts';
import { nothingRead, textConfig, type Reading } from '../document.ts';
import type { SourceFile } from '../source.ts';
import { findFenceError } from '../stray-lines.ts';
import { mayBeTemplate } from '../template.ts';
import { parseToml, type Toml } from '../toml.ts';
import type { ConfigDocument, ConfigNode } from '../../../model/facts.ts';
import { isRegistryHosts } from '../../analysis/relevance.ts';

/** Reads containerd's `config.toml`, a file that it imports, or a `hosts.toml`. The document has no YAML and no lines, so no fix edits it. */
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

/** A value and its line, from 1. */
export interface ContainerdSetting<T> {
	readonly value: T;
	readonly line: number;
}

/** What one file sets. A missing value has containerd's default, unless an imported file sets it. */
export interface ContainerdSettings {
	/** Why the text could not be parsed; then nothing else is known. A syntax error has a line, an exceeded limit none. */
	readonly error?: { readonly message: string; readonly line?: number };
	readonly version: number;
	/** The file lacks `version = 2` for its plugin names: containerd 1 ignores these settings of the CRI, containerd 2 does not. */
	readonly dependsOnRelease?: boolean;
	/** The name in `disabled_plugins` that turns off the CRI. */
	readonly criDisabled?: ContainerdSetting<string> | undefined;
	readonly sandboxImage?: ContainerdSetting<string> | undefined;
	/** Of the default runtime. */
	readonly systemdCgroup?: ContainerdSetting<boolean> | undefined;
	readonly root?: ContainerdSetting<string> | undefined;
	readonly socket?: ContainerdSetting<string> | undefined;
	/** Folders with `hosts.toml`, separated by colons. */
	readonly registryConfigPath?: ContainerdSetting<string> | undefined;
	/** As written: patterns with `*`, and paths relative to the folder of the file. */
	readonly imports: readonly string[];
}

/** The settings in a text that is known to be containerd's. */
export function containerdSettingsOf(text: string): ContainerdSettings {
	try {
		return settingsOf(parseToml(text), text);
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		return { error: { message: error.message }, version: 1, imports: [] };
	}
}

function settingsOf(toml: Toml, text: string): ContainerdSettings {
	const lineOf = (offset: number): number => text.slice(0, offset).split('\n').length;
	if (toml.error) {
		return { error: { message: toml.error.message, line: lineOf(toml.error.start) }, version: 1, imports: [] };
	}
	const at = (table: Site | undefined, ...path: string[]): ContainerdSetting<string> | undefined => {
		const site = table && scalarOf(fieldAt(table, ...path));
		return site?.text ? { value: site.text, line: lineOf(toml.find(site.path, 'value').start) } : undefined;
	};
	const root = rootOf(textConfig('containerd', { path: '', text }, toml.root));
	const version = configVersionOf(root);
	const images = criTableOf(root, 'images');
	const runtime = criTableOf(root, 'runtime');
	const runtimeName = (runtime && textAt(runtime, 'containerd', 'default_runtime_name')) ?? 'runc';
	const systemd = at(runtime, 'containerd', 'runtimes', runtimeName, 'options', 'SystemdCgroup');
	return {
		version,
		dependsOnRelease: fullNameInVersion1(root) !== undefined,
		criDisabled: at(criDisablerOf(root)),
		sandboxImage: version < 3 ? at(images, 'sandbox_image') : at(images, 'pinned_images', 'sandbox'),
		systemdCgroup: systemd && { value: systemd.value === 'true', line: systemd.line },
		root: at(root, 'root'),
		socket: version < 4 ? at(root, 'grpc', 'address') : at(root, 'plugins', 'io.containerd.server.v1.grpc', 'address'),
		registryConfigPath: at(images, 'registry', 'config_path'),
		imports: stringsOf(root, 'imports').map(item => item.text),
	};
}
