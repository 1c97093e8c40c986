import { memoize } from '../../base/memoize.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { Fix } from '../../model/fix.ts';
import { targetsOf, type Surroundings } from '../analysis/config-check.ts';
import { rootOf, skippedKind } from '../analysis/config-tree.ts';
import { hasOpenVersion } from '../analysis/kubernetes-in.ts';
import type { ParsedFile } from '../parse/index.ts';
import { isPatchLike } from '../patches/find-patches.ts';
import { componentsOf } from '../schema/components.ts';
import { gapOf } from '../schema/coverage.ts';
import { etcdOf } from '../schema/targets.ts';
import { findHome } from './document-homes.ts';
import { hasPlaceholder, isSafeUnattended } from './fix-guard.ts';

/**
 * Removes `automatic` from each fix whose rule relied on an assumption. Lint ends with this, so `--fix`, Fix All, a fix
 * on save and the readers of a report all get the same decision.
 */
export function withDecidedFixes(
	report: Report,
	files: readonly ParsedFile[],
	documents: readonly ConfigDocument[],
	targets: Targets,
): Report {
	const decide = (finding: Finding): Finding => {
		if (!finding.fix?.automatic) {
			return finding;
		}
		const home = findHome(finding, files);
		if (home && isAutomatic(finding.fix, home.document, home.file, documents, targets)) {
			return finding;
		}
		const { automatic: _assumed, ...fix } = finding.fix;
		return { ...finding, fix };
	};
	const verdicts = report.verdicts.map(({ check, verdict }) => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(decide) } : verdict,
	}));
	return { ...report, verdicts };
}

/** A rule judges the text as if a program of a known release read exactly that. This tests whether that is so. */
function isAutomatic(
	fix: Fix,
	document: ConfigDocument,
	file: ParsedFile,
	documents: readonly ConfigDocument[],
	targets: Targets,
): boolean {
	const { automatic } = fix;
	if (
		!automatic ||
		document.isPart ||
		document.doubts ||
		isPatchLike(document) ||
		isTemplate(file) ||
		hasAnchors(file) ||
		!isSafeUnattended(fix, file)
	) {
		return false;
	}
	if (automatic.releaseOf === undefined) {
		return true;
	}
	const bundle = bundlesIn(file).get(document.bundle) ?? [];
	const around = { bundle, documents, targets: targetsOf(document, documents, targets) };
	return isReleaseKnown(automatic.releaseOf, document, around);
}

const bundlesIn = memoize(({ configs }: ParsedFile) => Map.groupBy(configs, ({ bundle }) => bundle));

/** Whether another tool changes the file before its program reads it. */
const isTemplate = memoize(
	({ configs, problems }: ParsedFile): boolean =>
		problems.some(({ kind }) => kind === 'template') ||
		configs.some(
			({ kind, root, withBranches }) => kind === skippedKind || withBranches !== undefined || hasPlaceholder(root),
		),
);

/** The change of a value with a YAML anchor also changes each place that refers to it. */
const hasAnchors = memoize(({ source }: ParsedFile): boolean =>
	/[\s[{,]&[^\s&]/.test(source.text.replace(/(?<!\S)#.*/g, '')),
);

/** Whether a file or the user names the release, and the tables have it. */
function isReleaseKnown(program: string, document: ConfigDocument, around: Surroundings): boolean {
	const root = rootOf(document);
	const isOfKubeadm = document.kind.startsWith('kubeadm/');
	// kubeadm resolves a label such as `stable-1.30` itself, whatever the user assumes for files without a version.
	if (around.bundle.some(hasOpenVersion)) {
		return false;
	}
	const isAssumed = isOfKubeadm && program === 'etcd' && etcdOf(document, around)?.source === 'newest';
	return !isAssumed && componentsOf(root, around, program).every(component => !gapOf(component));
}
