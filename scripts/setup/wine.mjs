import { aptInstall } from './debian.mjs';
import { ensureWindowsNode, oldestEditorNode } from './node-versions.mjs';
import { which } from './paths.mjs';

/** Wine, and Node.js for Windows. Node.js 24 does not start under Wine 8, so it is that of the oldest editor. */
export async function ensureWine() {
	if (!which('wine')) await aptInstall(['wine', 'wine64'], 'The tests for Windows run Node.js for Windows under Wine.');
	return { wine: which('wine'), node: await ensureWindowsNode(oldestEditorNode) };
}
