import assert from 'node:assert/strict';
import { applyEdits, editsOf } from '../../../../src/config/parse/index.ts';
import { findOwnCluster } from '../../../../src/config/recipes/own-cluster.ts';
import { applyRecipe, type Recipe } from '../../../../src/config/recipes/recipe.ts';
import { fileOf } from '../editor/file-of.ts';

/** A kubeadm file after a recipe, and the files that go beside it. */
export function cook(text: string, recipe: Recipe) {
	const file = fileOf(text);
	const change = applyRecipe(recipe, findOwnCluster(file) ?? assert.fail('no ClusterConfiguration'));
	const edits = change ? (editsOf(change.fix, file) ?? assert.fail(`no edits for\n${text}`)) : [];
	return { text: applyEdits(text, edits), files: change?.files ?? [] };
}
