import { check } from '../../../engine/check.ts';
import type { ComponentSpec } from '../../../model/facts.ts';
import type { KubeadmConfig } from '../../../model/kubernetes.ts';
import { isMasked } from '../../../base/masks.ts';
import { removed } from '../../../base/secrets.ts';
import { t } from '../../../base/localize.ts';
import { isEqualField, isFixedField, isVersionLabel } from '../../../config/kubeadm/changed-fields.ts';
import { shapeAt, shapeOf } from '../../../config/schema/config-fields.ts';
import { composed } from '../../../procedures/remedy.ts';
import { howToRollOut } from '../../../procedures/rollout-remedies.ts';
import { hasGap, isListedKubeadmValue } from '../../analysis/listed/listed-kubeadm-fields.ts';
import { isOfClusterApi } from '../../analysis/upgrade/node-settings.ts';

/** `kubeadm join` and `kubeadm upgrade` read the configuration from a ConfigMap, not from the file. */
export default check({
	id: 'kubernetes/kubeadm-file-differs',
	title: 'kubeadm file differs from the kubeadm-config ConfigMap',
	remedy: composed(
		'Decide which value is correct: kubeadm uses the ConfigMap at the next join or upgrade. If it is that of the ConfigMap, update the file. Otherwise, change the cluster.',
		howToRollOut,
	),
	severity: 'info',
	needs: ['kubeadmConfig', 'manifests'],
	uses: ['nodes'],
	*run({ kubeadmConfig: { config }, manifests, nodes }) {
		const files = manifests.filter(({ component }) => component === 'kubeadm');
		if (!config || files.length === 0) {
			yield {
				notApplicable: config
					? t('No kubeadm configuration file found in the workspace.')
					: t('The cluster has no kubeadm-config ConfigMap.'),
			};
			return;
		}
		const [file, ...more] = fitting(files, config);
		if (!file || more.length > 0) {
			yield {
				notApplicable: t(
					'The workspace has {0} kubeadm configuration files. Could not determine which one belongs to this cluster.',
					files.length,
				),
			};
			return;
		}
		const hasClusterApi = isOfClusterApi(nodes?.objects ?? []);
		for (const { path, message } of differences(file, config)) {
			const remedy = describeOtherRemedy(path, hasClusterApi);
			yield { ...problemOf(message, file.document, path), ...(remedy !== undefined && { remedy }) };
		}
	},
});

/** For a difference that no rollout can apply. */
function describeOtherRemedy(path: string, hasClusterApi: boolean): string | undefined {
	if (hasClusterApi) {
		return t('Cluster API writes this ConfigMap. Update the file, or make the change in the KubeadmControlPlane.');
	}
	if (path === 'kubernetesVersion' || path === 'etcd.local.imageTag') {
		return t('Update the file, unless you are preparing an upgrade. A rollout does not change versions.');
	}
	return isFixedField(path)
		? t(
				'A rollout refuses to change this field. Update the file, or follow "Reconfiguring a kubeadm cluster" in the Kubernetes documentation.',
			)
		: undefined;
}

/** The only file, or those with the same cluster name and endpoint as the ConfigMap. */
function fitting(files: readonly ComponentSpec[], { fields }: KubeadmConfig): readonly ComponentSpec[] {
	const isSame = ({ flags }: ComponentSpec) =>
		['clusterName', 'controlPlaneEndpoint'].every(
			name => flags[name] === undefined || isEqualField(name, flags[name], fields[name] ?? ''),
		);
	return files.length === 1
		? files
		: files.filter(({ flags }) => flags['controlPlaneEndpoint'] !== undefined).filter(isSame);
}

/** A recording does not say whether it omits fields such as `token-auth-file`, so their absence proves nothing. */
const omittedInOldRecordings = /password|passphrase|token|secret|credential|discovery-proxy/i;

function* differences({ flags }: ComponentSpec, config: KubeadmConfig) {
	const shape = shapeOf(config.apiVersion, 'ClusterConfiguration');
	for (const [path, inFile] of Object.entries(flags)) {
		const running = config.fields[path];
		// Fields differ between API versions.
		const isKnown = !shape || shapeAt(shape, path.split('.').slice(0, 2)) !== undefined;
		const mayBeOmitted = running === undefined && omittedInOldRecordings.test(path);
		if (
			isKnown &&
			!mayBeOmitted &&
			!isGap(inFile) &&
			!isEqualField(path, inFile, running) &&
			isComparable(path, inFile, running)
		) {
			yield { path, message: describeDifference(path, inFile, running) };
		}
	}
	for (const [path, running] of Object.entries(config.fields)) {
		if (flags[path] === undefined && isOfUser(path)) {
			yield { path, message: describeDifference(path, undefined, running) };
		}
	}
}

/** A recording has numbers in place of values that can be secrets. They say nothing about a value in a file. */
function isComparable(path: string, inFile: string, running: string | undefined): boolean {
	const hidden = [inFile, running].filter(value => value !== undefined && !isListedKubeadmValue(path, value));
	return !hidden.includes(removed) && new Set(hidden.map(value => isMasked(value))).size < 2;
}

function describeDifference(path: string, inFile: string | undefined, running: string | undefined): string {
	const isShown = [inFile, running].every(value => value === undefined || isListedKubeadmValue(path, value));
	if (running === undefined) {
		return isShown
			? t('{0} is {1} in the file but not set in the kubeadm-config ConfigMap.', path, inFile ?? '')
			: t('{0} is set in the file but not in the kubeadm-config ConfigMap.', path);
	}
	if (inFile === undefined) {
		return isShown
			? t('{0} is {1} in the kubeadm-config ConfigMap but not set in the file.', path, running)
			: t('{0} is set in the kubeadm-config ConfigMap but not in the file.', path);
	}
	return isShown
		? t('{0} is {1} in the kubeadm-config ConfigMap but {2} in the file.', path, running, inFile)
		: t('{0} has different values in the kubeadm-config ConfigMap and in the file.', path);
}

/** Located at the parent if the field is not in the file. */
function problemOf(message: string, document: string, path: string) {
	const steps = path.split('.');
	const flags = steps.map((_step, index) => steps.slice(0, steps.length - index).join('.'));
	const anchor = { kind: 'flag', component: 'kubeadm', flags, document } as const;
	return { message, subject: { kind: 'cluster' }, anchor } as const;
}

/** Fields that users set; kubeadm generates the others. */
function isOfUser(path: string): boolean {
	return /^featureGates\.|\.(?:extraArgs|extraEnvs|extraVolumes)\.|SANs$/.test(path);
}

/** Values that kubeadm resolves, such as `stable-1`, and empty ones. */
function isGap(value: string): boolean {
	return hasGap(value) || isVersionLabel(value);
}
