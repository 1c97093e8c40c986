import { configCheck, isWhole, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, isOpaque, problemAt, setFix, textAt, type Site } from '../../analysis/config-tree.ts';
import { isIncomplete } from '../../../model/doubt.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import type { Problem, Severity } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { apiVersionsOf } from '../../schema/config-fields.ts';
import { migrationOf, newestApi } from '../../schema/kubeadm-migration.ts';
import { kubeadmApis, newestKubernetes } from '../../schema/kubernetes-versions.ts';
import { kubernetesOf } from '../../schema/targets.ts';
import { asRemoved, asUnknown, schemaGapOf, type Gap } from '../../schema/coverage.ts';

/** The minor version of Kubernetes that no longer reads an API version. */
const removedApis: Readonly<Record<string, number>> = {
	'audit.k8s.io/v1alpha1': 24,
	'audit.k8s.io/v1beta1': 24,
	'kubescheduler.config.k8s.io/v1alpha1': 19,
	'kubescheduler.config.k8s.io/v1alpha2': 19,
	'kubescheduler.config.k8s.io/v1beta1': 23,
	'kubescheduler.config.k8s.io/v1beta2': 28,
	'kubescheduler.config.k8s.io/v1beta3': 29,
};

/** Each kubeadm release supports only some API versions, so a file that created a cluster may not work for rebuilding it. */
export default configCheck({
	id: 'config/api-version-unsupported',
	title: 'kubeadm does not support this API version',
	remedy: 'Migrate the file to an API version that this kubeadm supports. The newest is kubeadm.k8s.io/v1beta4.',
	// Source: kubeadm's validateSupportedVersion; pull request 136016 of Kubernetes for v1beta3.
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/', 'kubeproxy/', 'apiserver/', 'kubescheduler/', 'kind/'],
	*each(root, around) {
		const { bundle, targets } = around;
		const gap = schemaGapOf(around);
		const { apiVersion, kind } = root.document;
		const site = fieldAt(root, 'apiVersion');
		const api = kubeadmApis[apiVersion];
		const { version } = kubernetesOf(bundle, targets);
		const minor = version.major === 1 ? version.minor : newestKubernetes.minor;
		if (!site || isOpaque(site) || !keepsApiVersion(root.document)) {
			return;
		}
		// Recognition has corrected the group, so that the other rules apply.
		const written = textAt(root, 'apiVersion') ?? apiVersion;
		if (written !== apiVersion) {
			yield problemAt(site, t('"{0}" does not exist. Did you mean "{1}"?', written, apiVersion), {
				fix: setFix(t('Use "{0}"', apiVersion), site, apiVersion),
				remedy: t('Use "{0}".', apiVersion),
			});
			return;
		}
		const reader = { minor, gap, bundle };
		yield* kind.startsWith('kubeadm/') && api ? judgeKubeadmApi(site, api, reader) : judgeOtherApi(site, reader);
	},
});

/** A script that appends to a document does not change its first line. A condition around it is often about the release. */
function keepsApiVersion(document: ConfigDocument): boolean {
	const { isUnfinished, withBranches, doubts } = document;
	return isWhole(document) || (isUnfinished === true && !withBranches && !doubts?.some(isIncomplete));
}

/** The release that reads the file. */
interface Reader {
	readonly minor: number;
	readonly gap: Gap | undefined;
	readonly bundle: Surroundings['bundle'];
}

function* judgeOtherApi(site: Site, { minor, gap }: Reader): Generator<Problem> {
	const { apiVersion, kind } = site.document;
	const [group = ''] = apiVersion.toLowerCase().split('/');
	const name = kind.split('/')[1] ?? '';
	const versions = apiVersionsOf(group, name);
	const right = versions.at(-1);
	const removed = removedApis[apiVersion];
	// Other kinds of a group can have other versions, so only a kind with a schema is judged.
	if (right !== undefined && !versions.includes(apiVersion) && !(removed !== undefined && minor < removed)) {
		const unknown = kind.startsWith('kubeadm/')
			? t('{0} does not exist.', apiVersion)
			: t('{0} has no kind "{1}".', apiVersion, name);
		const message =
			removed === undefined ? unknown : t('{0} was removed in Kubernetes {1}.', apiVersion, `1.${removed}`);
		const problem = problemAt(site, message, {
			fix: setFix(t('Use "{0}"', right), site, right),
			remedy: t('Use "{0}".', right),
		});
		yield removed === undefined
			? asUnknown(problem, gap?.kind === 'unversioned' ? undefined : gap)
			: withoutVersion(problem, gap, apiVersion, removed);
	}
}

function* judgeKubeadmApi(
	site: Site,
	api: (typeof kubeadmApis)[string],
	{ minor, gap, bundle }: Reader,
): Generator<Problem> {
	const { apiVersion } = site.document;
	if (api.refused !== undefined && minor >= api.refused) {
		const message = t(
			'kubeadm {0} does not support {1}, which was removed in {2}.',
			`1.${minor}`,
			apiVersion,
			`1.${api.refused}`,
		);
		yield withoutVersion(migrating(site, message, minor, bundle, 'error'), gap, apiVersion, api.refused);
	} else if (minor < api.since) {
		const message = t(
			'kubeadm {0} does not support {1}, which was added in {2}.',
			`1.${minor}`,
			apiVersion,
			`1.${api.since}`,
		);
		// kubeadm also deploys the previous minor version.
		yield minor === api.since - 1
			? problemAt(site, message, {
					severity: 'warning',
					remedy: t(
						'Use release {0} of kubeadm, which can also deploy Kubernetes {1}.',
						`1.${api.since}`,
						`1.${minor}`,
					),
				})
			: problemAt(site, message);
	} else if (api.deprecated !== undefined && minor >= api.deprecated) {
		const message = t(
			'{0} is deprecated since kubeadm {1} and is removed in {2}.',
			apiVersion,
			`1.${api.deprecated}`,
			`1.${api.refused ?? 0}`,
		);
		// With a gap, the release is not known, or so old that the file is only history.
		const note = gap?.kind === 'unversioned' ? ` ${gap.note}` : '';
		yield migrating(site, message + note, minor, bundle, gap ? 'info' : 'warning');
	}
}

/** The removals of API versions are known for all releases. Without a version, the migration is still offered. */
function withoutVersion(problem: Problem, gap: Gap | undefined, apiVersion: string, removed: number): Problem {
	return gap?.kind === 'unversioned' ? { ...problem, ...asRemoved(problem, gap, apiVersion, removed) } : problem;
}

/** Migrates the whole file at once, because mixed versions are also a problem. */
function migrating(
	site: Site,
	message: string,
	minor: number,
	bundle: Surroundings['bundle'],
	severity: Severity,
): Problem {
	const to = newestApi(minor);
	const migration = to === undefined ? undefined : migrationOf(bundle, to);
	if (to === undefined || !migration) {
		return problemAt(site, message, { severity });
	}
	if ('refusal' in migration) {
		const reason = t('Automatic migration is not possible: {0}', migration.refusal);
		return problemAt(site, `${message} ${reason}`, { severity });
	}
	const fix = { title: t('Migrate the file to {0}', to), edits: migration.edits };
	return problemAt(site, message, { severity, fix });
}
