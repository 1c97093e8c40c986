import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneKinds, controlPlaneOf } from '../../schema/cluster-api/cluster-api.ts';

/** The names of control-plane machines must be unique, so they need a random part. */
export default configCheck({
	id: 'config/cluster-api-naming-template',
	title: 'Machine names can conflict',
	remedy:
		'Add {{ .random }} to the template. The only other variables are {{ .cluster.name }} and {{ .kubeadmControlPlane.name }}.',
	// Source: the webhook of KubeadmControlPlane.
	severity: 'error',
	kinds: controlPlaneKinds,
	*each(root) {
		const plane = controlPlaneOf(root);
		const naming =
			plane && fieldAt(plane.spec, plane.isV1beta2 ? 'machineNaming' : 'machineNamingStrategy', 'template');
		// The braces are a template for Cluster API; other rules see them as a placeholder.
		const text = naming?.node.kind === 'scalar' ? naming.node.text : '';
		if (naming && text !== '' && !text.includes('${') && !/\{\{\s*\.random\s*\}\}/.test(text)) {
			yield problemAt(naming, t('The template does not contain {0}.', '{{ .random }}'));
		}
	},
});
