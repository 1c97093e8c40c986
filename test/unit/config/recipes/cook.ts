import assert from 'node:assert/strict';
import { applyEdits, editsOf, parseFile } from '../../../../src/config/parse/index.ts';
import { findOwnCluster } from '../../../../src/config/recipes/own-cluster.ts';
import { applyRecipe, readApiServer, type ApiServer, type Recipe } from '../../../../src/config/recipes/recipe.ts';

/** `patches` are texts by their paths, beside the file. */
export function serverOf(text: string, patches: Record<string, string> = {}): ApiServer {
	const file = parseFile({ path: 'kubeadm.yaml', text });
	const others = Object.entries(patches).map(([path, text]) => parseFile({ path, text }));
	return readApiServer(findOwnCluster(file) ?? assert.fail('no ClusterConfiguration'), file, others);
}

/** A kubeadm file after a recipe, and the files that go beside it. */
export function cook(text: string, recipe: Recipe, patches: Record<string, string> = {}) {
	const file = parseFile({ path: 'kubeadm.yaml', text });
	const change = applyRecipe(recipe, serverOf(text, patches));
	const edits = change ? (editsOf(change.fix, file) ?? assert.fail(`no edits for\n${text}`)) : [];
	return { text: applyEdits(text, edits), files: change?.files ?? [] };
}
