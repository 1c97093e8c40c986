import { appliedWith } from '../../analysis/belonging-together.ts';
import { besides, configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, sitesAt, skippedKind, textAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { objectsByKind } from '../../schema/cluster-api/cluster-api.ts';

/** Fields that refer to another object by kind and name. */
const references = [
	'spec.controlPlaneRef',
	'spec.infrastructureRef',
	'spec.machineTemplate.infrastructureRef',
	'spec.machineTemplate.spec.infrastructureRef',
	'spec.template.spec.infrastructureRef',
	'spec.template.spec.bootstrap.configRef',
	'spec.infrastructure.ref',
	'spec.infrastructure.templateRef',
	'spec.controlPlane.ref',
	'spec.controlPlane.templateRef',
	'spec.controlPlane.machineInfrastructure.ref',
	'spec.controlPlane.machineInfrastructure.templateRef',
	'spec.workers.machineDeployments.*.template.bootstrap.ref',
	'spec.workers.machineDeployments.*.template.infrastructure.ref',
	'spec.workers.machineDeployments.*.bootstrap.templateRef',
	'spec.workers.machineDeployments.*.infrastructure.templateRef',
];

/** Cluster API waits indefinitely for an object that does not exist. */
export default configCheck({
	id: 'config/cluster-api-reference-missing',
	title: 'Reference to a Cluster API object that does not exist',
	remedy: 'Correct the name, or add the object.',
	severity: 'warning',
	comparesFiles: true,
	kinds: ['cluster-api/'],
	*each(root, around) {
		const sites = references.flatMap(path => sitesAt(root, path.split('.')));
		for (const reference of sites) {
			const [kind, name] = [textAt(reference, 'kind'), scalarOf(fieldAt(reference, 'name'))];
			if (kind === undefined || !name) {
				continue;
			}
			const near = besides(root.document, around.documents);
			const kinds = objectsByKind(near);
			const objects = kinds.has(skippedKind) ? undefined : kinds.get(`cluster-api/${kind}`);
			// If the files of this cluster contain no object of the kind, it is managed elsewhere.
			const own = objectsByKind(appliedWith(root.document, near)).get(`cluster-api/${kind}`);
			if (own && objects && !objects.has(undefined) && !objects.has(name.text)) {
				const names = [...own.keys()];
				yield problemAt(name, t('No {0} is called "{1}". The files have: {2}.', kind, name.text, names.join(', ')));
			}
		}
	},
});
