import { checksOfSeveral } from '../checks/index.ts';
import { diagnose, findingsOf } from '../../engine/diagnose.ts';
import type { Finding } from '../../model/finding.ts';
import { configDocumentsOf, manifestSetOf, type ParsedFile } from '../parse/index.ts';
import { processKinds } from '../schema/components.ts';
import { weighFindings, type LintOptions } from './lint.ts';
import { placeAnew } from './place.ts';
import { secretsOf } from './secrets.ts';

/** Rules that compare files. */
export const idsOfSeveral: ReadonlySet<string> = new Set(checksOfSeveral.map(({ id }) => id));

/** Fast test whether one of those rules can apply to a file. */
export function isHeldAgainstOthers(file: ParsedFile): boolean {
	return file.configs.some(
		({ kind }) =>
			[
				...processKinds,
				'kubeadm/ClusterConfiguration',
				'k3s',
				'kubelet/KubeletConfiguration',
				'pod',
				'containerd',
			].includes(kind) || kind.startsWith('cluster-api/'),
	);
}

/** Compares files rule by rule, so that other work can run in between. Omits suppressed findings. */
export function* lintTogether(
	files: readonly ParsedFile[],
	{ settings, targets, now, certificateFiles = [] }: LintOptions,
): Generator<readonly Finding[]> {
	const set = manifestSetOf(files);
	const facts = { documents: configDocumentsOf(set), targets, now, certificateFiles };
	const about = { name: '', takenAt: now, secrets: () => facts.documents.flatMap(secretsOf) };
	for (const check of checksOfSeveral) {
		const report = diagnose([check], { facts, gaps: {} }, settings, about);
		yield placeAnew(findingsOf(weighFindings(report, set)), set);
	}
}
