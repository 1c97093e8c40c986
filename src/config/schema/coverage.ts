import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { nearest } from '../../base/nearest.ts';
import { minorOf, type Version } from '../../base/version.ts';
import type { Problem } from '../../model/finding.ts';
import type { Surroundings } from '../analysis/config-check.ts';
import { scalarOf } from '../analysis/config-tree.ts';
import { etcdMinors, isNewerEtcd } from './etcd/etcd-flags.ts';
import { findForeignImage } from './foreign-image.ts';
import { kubernetesFlag, newestMinor, oldestMinor } from './flags/kubernetes-flags.ts';
import { kubeadmApis } from './kubernetes-versions.ts';
import type { Component } from './settings.ts';
import { kubernetesOf } from './targets.ts';

/** Why the tables of names do not cover a program. Only without a gap is an unknown or removed name an error. */
export interface Gap {
	readonly kind: 'older' | 'newer' | 'unversioned' | 'fork';
	/** The reason, as a sentence. */
	readonly note: string;
	/** The version is not known, and the file looks older than the tables. */
	readonly isOld?: true;
}

/** The gap in the tables of flags, feature gates and values. */
export function gapOf(component: Component): Gap | undefined {
	const { name, version } = component;
	const gap = name === 'etcd' ? etcdGap(version) : kubernetesGap(version);
	return gap?.kind !== 'older' && isFork(component)
		? { kind: 'fork', note: t('This build of {0} can differ from the upstream release.', name) }
		: gap?.kind === 'unversioned'
			? (findOldRelease(component) ?? gap)
			: gap;
}

/** A flag that no release in the tables has is a sign of an older one, unless the API version of kubeadm is too new for that. */
const findOldRelease = memoize(({ name, origin, root, settings }: Component): Gap | undefined => {
	const isRecent =
		origin === 'kubeadm' && (kubeadmApis[root.document.apiVersion]?.deprecated ?? Infinity) > oldestMinor;
	const old = settings.find(
		({ flag, isField }) => !isField && (kubernetesFlag(name, flag)?.last ?? Infinity) < oldestMinor,
	);
	if (isRecent || !old) {
		return undefined;
	}
	const note = t(
		'The Kubernetes version is not known, and "{0}" suggests one before {1}.',
		old.flag,
		`1.${oldestMinor}`,
	);
	return { kind: 'unversioned', note, isOld: true };
});

/** The gap in the tables of kinds, API versions and fields. */
export function schemaGapOf({ bundle, targets }: Surroundings): Gap | undefined {
	const { version, source } = kubernetesOf(bundle, targets);
	return kubernetesGap(source === 'newest' ? undefined : version);
}

function kubernetesGap(version: Version | undefined): Gap | undefined {
	if (version?.major !== 1) {
		return unversioned('Kubernetes');
	}
	const kind = version.minor < oldestMinor ? 'older' : version.minor > newestMinor ? 'newer' : undefined;
	return kind && outside(kind, 'Kubernetes', version);
}

function etcdGap(version: Version | undefined): Gap | undefined {
	if (!version) {
		return unversioned('etcd');
	}
	const isListed = etcdMinors.includes(minorOf(version));
	return isListed ? undefined : outside(isNewerEtcd(version) ? 'newer' : 'older', 'etcd', version);
}

export function unversioned(program: string): Gap {
	return { kind: 'unversioned', note: t('The {0} version is not known.', program) };
}

function outside(kind: 'older' | 'newer', program: string, version: Version): Gap {
	return { kind, note: t('Quorum has no complete table for {0} {1}.', program, minorOf(version)) };
}

/** The gap for names that an API version fixes, whatever the release is. Only a newer release can have added some. */
export function newerGapOf(around: Surroundings): Gap | undefined {
	const gap = schemaGapOf(around);
	return gap?.kind === 'newer' ? gap : undefined;
}

/** Suffixes of upstream builds: prereleases, image revisions, platforms, and K3s and RKE2, which keep the names. */
const upstreamSuffix =
	/^(?:[-+_.](?:alpha|beta|rc|r|k3s|rke2r|build|debian|amd|arm|ppc64le|s390x|windows|hostprocess|ltsc|)\d*)*$/;

/** A vendor's build has a suffix such as `-eks-1` or another image name. Each cloud provider builds its own manager. */
function isFork({ name, versionSite }: Component): boolean {
	const [text = ''] = (scalarOf(versionSite)?.text ?? '').split('@');
	const [, suffix = ''] = /(?:^|:)v?\d+\.\d+\.\d+([^:/]*)$/.exec(text) ?? [];
	const isOtherImage = findForeignImage({ name, ...(versionSite && { versionSite }) }) !== undefined;
	return name === 'cloud-controller-manager' || isOtherImage || !upstreamSuffix.test(suffix);
}

/** Whether a name is so close to a known one that it is a typing error, not a name of another release. */
export function isTypo(name: string, meant: string | undefined): boolean {
	return meant !== undefined && nearest(name, [meant], name.length < 16 ? 1 : 2) !== undefined;
}

/**
 * Whether a flag can mean only `meant` among `names`, and its correction sets `meant` only once. One letter may differ:
 * two turn `max` into `min`.
 */
export function isOnlyMeaning(flag: string, meant: string, names: readonly string[], { settings }: Component): boolean {
	const isNear = (name: string): boolean => nearest(name, [meant], 1) !== undefined;
	const rivals = settings.filter(each => each.flag === meant || (!names.includes(each.flag) && isNear(each.flag)));
	return isNear(flag) && rivals.length === 1 && !names.some(name => name !== meant && isTypo(flag, name));
}

/**
 * The problem of a name that the tables do not have. In a gap, the name can be right: it gets a warning and no fix.
 * A typing error keeps its fix, and is an error if only the version is missing.
 */
export function asUnknown(problem: Problem, gap: Gap | undefined, isMistyped = false): Problem {
	if (!gap || (isMistyped && gap.kind === 'unversioned')) {
		return problem;
	}
	const { fix, ...rest } = problem;
	const severity = gap.isOld ? 'info' : 'warning';
	return { ...rest, ...(isMistyped && fix && { fix }), message: `${problem.message} ${gap.note}`, severity };
}

/**
 * The problem of a name that Kubernetes removed in the minor version `removed`. Without a version, it is info, or a
 * warning if no version in the tables has the name. It gets no fix in a gap, because the file may still need the name.
 */
export function asRemoved(problem: Problem, gap: Gap | undefined, name: string, removed: number): Problem {
	if (gap?.kind !== 'unversioned') {
		return asUnknown(problem, gap);
	}
	return {
		...asUnknown(problem, gap),
		message: `${t('"{0}" fails from Kubernetes {1}, which removed it.', name, `1.${removed}`)} ${gap.note}`,
		severity: removed > oldestMinor || gap.isOld ? 'info' : 'warning',
	};
}
