import type { FileSetting } from './file-setting.ts';
import { readUnitSettings, readVariableSettings } from './line-settings.ts';
import { readTomlSettings } from './toml-settings.ts';
import { readYamlSettings } from './yaml-settings.ts';

/** Twenty times the longest file of a usual node. */
const maxLength = 256 * 1024;

export function isUnitPath(path: string): boolean {
	return /\.service(?:$|\.d\/)/.test(path);
}

/** The settings in a file of a component, in its order. None if the file is not valid. */
export function readFileSettings(path: string, text: string, component: string): FileSetting[] {
	if (text.length > maxLength) {
		return [];
	}
	if (isUnitPath(path)) {
		return readUnitSettings(text, component);
	}
	if (path.endsWith('.toml')) {
		return readTomlSettings(text);
	}
	const hasVariables = !/\.(?:ya?ml|json)$/.test(path) && /^(?:export[ \t]+)?[A-Z][A-Z\d_]*[ \t]*=/m.test(text);
	return hasVariables ? readVariableSettings(text, component) : readYamlSettings(path, text, component);
}
