import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { deleteFix, problemAt, scalarOf, type Site } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import { t } from '../../../base/localize.ts';
import { renameToV1beta2 } from '../../schema/cluster-api/cluster-api-renames.ts';
import { toTimeouts } from '../../schema/kubeadm-migration.ts';
import { unknownFieldsOf } from '../../schema/unknown-fields.ts';
import { asUnknown, newerGapOf } from '../../schema/coverage.ts';

/** Fields were renamed or removed between API versions. An old field is silently ignored. */
export default configCheck({
	id: 'config/field-of-another-version',
	title: 'Field belongs to another API version',
	remedy: 'Use the corresponding field of this API version, or change the API version of the document.',
	severity: 'error',
	kinds: ['kubeadm/', 'cluster-api/', 'kubelet/CredentialProviderConfig'],
	readsBranches: true,
	*each(root, around) {
		for (const { site, name, elsewhere } of unknownFieldsOf(root)) {
			if (elsewhere) {
				const versions = elsewhere.map(version => version.split('/')[1] ?? version).join(', ');
				const version = root.document.apiVersion.split('/')[1] ?? '';
				const message = t('"{0}" is a field of {1}, not of {2}.', name, versions, version);
				const problem = problemAt(site, message, { part: 'key', fix: fixOf(root, site, around) });
				// The release of Kubernetes says nothing about that of Cluster API.
				yield root.document.kind.startsWith('cluster-api/') ? problem : asUnknown(problem, newerGapOf(around), true);
			}
		}
	},
});

/** Moves a field of v1beta3 to its place in v1beta4. */
function fixOf(root: Site, site: Site, { bundle }: Surroundings): Fix | undefined {
	const path = site.path.join('.');
	if (path === 'dns.type' || path === 'useHyperKubeImage') {
		return deleteFix(t('Remove "{0}"', path), site);
	}
	const init = bundle.find(({ kind }) => kind === 'kubeadm/InitConfiguration');
	const { apiVersion, kind } = root.document;
	if (kind.startsWith('cluster-api/')) {
		const edits = renameToV1beta2(root, site);
		return edits && { title: t('Convert to v1beta2'), edits };
	}
	const move =
		path === 'apiServer.timeoutForControlPlane'
			? toTimeouts(site, init ?? { apiVersion, kind: 'InitConfiguration' }, 'controlPlaneComponentHealthCheck')
			: path === 'discovery.timeout'
				? toTimeouts(site, root.document, 'discovery')
				: undefined;
	if (move === undefined || typeof move === 'string' || move.kind !== 'move' || !scalarOf(site)) {
		return undefined;
	}
	const owner = path === 'discovery.timeout' ? 'JoinConfiguration' : 'InitConfiguration';
	return { title: t('Move to "timeouts.{0}" in {1}', move.key, owner), edits: [move] };
}
