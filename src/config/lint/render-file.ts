import { ExpectedError } from '../../base/errors.ts';
import { defaultSettings } from '../../engine/check.ts';
import { formatControlPlanes } from '../kubeadm/render-text.ts';
import { renderControlPlanes } from '../kubeadm/render.ts';
import { parseFile, type SourceFile } from '../parse/index.ts';
import { describePreviewErrors } from './preview-errors.ts';
import { targetVersion } from './target-version.ts';

/** The output of `quorum lint --render`. Throws `ExpectedError` if the file has no control plane. */
export function renderFile(
	source: SourceFile,
	version: string | undefined,
	format: 'text' | 'json',
	patches: readonly SourceFile[] = [],
): string {
	const kubernetes = targetVersion(version);
	const targets = kubernetes === undefined ? {} : { kubernetes };
	const file = parseFile(source);
	const others = patches.map(each => parseFile(each));
	const rendering = renderControlPlanes(file, targets, others);
	if ('problem' in rendering) {
		throw new ExpectedError(`${source.path}: ${rendering.problem}`);
	}
	const error = describePreviewErrors([file, ...others], { settings: defaultSettings, targets, now: 0 });
	return format === 'json'
		? `${JSON.stringify({ file: source.path, error, ...rendering }, undefined, 2)}\n`
		: formatControlPlanes(rendering.controlPlanes, error);
}
