import { ExpectedError } from '../../base/errors.ts';
import { formatControlPlanes } from '../kubeadm/render-text.ts';
import { renderControlPlanes } from '../kubeadm/render.ts';
import { parseFile, type SourceFile } from '../parse/index.ts';
import { targetVersion } from './target-version.ts';

/** The output of `quorum lint --render`. Throws `ExpectedError` if the file has no control plane. */
export function renderFile(source: SourceFile, version: string | undefined, format: 'text' | 'json'): string {
	const kubernetes = targetVersion(version);
	const rendering = renderControlPlanes(parseFile(source), kubernetes === undefined ? {} : { kubernetes });
	if ('problem' in rendering) {
		throw new ExpectedError(`${source.path}: ${rendering.problem}`);
	}
	return format === 'json'
		? `${JSON.stringify({ file: source.path, ...rendering }, undefined, 2)}\n`
		: formatControlPlanes(rendering.controlPlanes);
}
