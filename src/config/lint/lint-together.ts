import { checksOfSeveral } from '../checks/index.ts';
import { diagnose, findingsOf } from '../../engine/diagnose.ts';
import type { Finding } from '../../model/finding.ts';
import { configDocumentsOf, manifestSetOf, type ParsedFile } from '../parse/index.ts';
import { findPatchFiles, isPatchLike, readPatchDirectory } from '../patches/find-patches.ts';
import { processKinds } from '../schema/components.ts';
import { lintParsed, weighFindings, type LintOptions } from './lint.ts';
import { placeAnew } from './place.ts';
import { secretsOf } from './secrets.ts';

/** Rules that compare files. */
export const idsOfSeveral: ReadonlySet<string> = new Set(checksOfSeveral.map(({ id }) => id));

/** Fast test whether one of those rules can apply to a file. */
export function isHeldAgainstOthers(file: ParsedFile): boolean {
	return (
		involvesPatches(file) ||
		file.configs.some(
			({ kind }) =>
				[
					...processKinds,
					'kubeadm/ClusterConfiguration',
					'k3s',
					'kubelet/KubeletConfiguration',
					'pod',
					'containerd',
				].includes(kind) || kind.startsWith('cluster-api/'),
		)
	);
}

/** Whether any rule can judge a file differently with others: it is a patch of kubeadm, or names some. */
export function involvesPatches({ configs }: ParsedFile): boolean {
	return configs.some(each => isPatchLike(each) || readPatchDirectory(each) !== undefined);
}

/** The rules that read the pods of the model. */
const ofModel =
	/flags-conflict|flag-twice|unmounted|static-pod-|port-used|ranges-differ|breaks-kubeadm|subnet|cluster-dns|\/(?:apiserver-)?etcd-/;

/** Whether a rule needs other files for this one, because of patches. */
export function dependsOnPatches(file: ParsedFile, check: string): boolean {
	return file.configs.some(isPatchLike) || (ofModel.test(check) && involvesPatches(file));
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
	const patched = files.filter(involvesPatches);
	if (patched.length > 0) {
		const paths = new Set(patched.map(({ source }) => source.path));
		const all = [...new Set([...patched, ...findPatchFiles(patched, files)])];
		yield findingsOf(lintParsed(all, { settings, targets, now }).report).filter(
			({ check, location }) => !idsOfSeveral.has(check) && paths.has(location?.file ?? ''),
		);
	}
}
