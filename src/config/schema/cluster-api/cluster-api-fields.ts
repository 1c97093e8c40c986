import data from '../data/cluster-api-fields.json' with { type: 'json' };
import type { FieldShapes } from '../field-shape.ts';

/** Types that the kinds of one Cluster API version share. */
interface Pieces {
	readonly kubeadmConfigSpec: FieldShapes;
	readonly controlPlane: FieldShapes;
	readonly controlPlaneTemplate: FieldShapes;
}

// Safe because a test validates the whole file.
const pieces = data as unknown as Readonly<Record<string, Pieces>>;

/** Kinds of Cluster API that contain a kubeadm configuration, by API version. */
export const clusterApiTables: Readonly<Record<string, Readonly<Record<string, FieldShapes>>>> = Object.fromEntries(
	Object.entries(pieces).flatMap(([version, { kubeadmConfigSpec, controlPlane, controlPlaneTemplate }]) => [
		[
			`bootstrap.cluster.x-k8s.io/${version}`,
			{ KubeadmConfig: resource(kubeadmConfigSpec), KubeadmConfigTemplate: template(kubeadmConfigSpec) },
		],
		[
			`controlplane.cluster.x-k8s.io/${version}`,
			{
				KubeadmControlPlane: resource({ ...controlPlane, kubeadmConfigSpec }),
				KubeadmControlPlaneTemplate: template({ ...controlPlaneTemplate, kubeadmConfigSpec }),
			},
		],
	]),
);

function resource(spec: FieldShapes): FieldShapes {
	return { metadata: 'any', spec, status: 'any' };
}

function template(spec: FieldShapes): FieldShapes {
	return resource({ template: { metadata: 'any', spec } });
}
