import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { rootOf } from '../../../config/analysis/config-tree.ts';
import { isUnsetValue } from '../../../config/kubeadm/kubelet-values.ts';
import { describeKeeping } from '../../../config/upgrade/keep-settings.ts';
import { describeKeepingField, findLostFields } from '../../../config/upgrade/kubelet-settings.ts';
import { describeLoss } from '../../../config/upgrade/lost-settings.ts';
import { isWrittenByKubeadm } from '../../../config/upgrade/own-configuration.ts';
import { check } from '../../../engine/check.ts';
import { machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import type { Problem } from '../../../model/finding.ts';
import { parseKubeletFiles } from '../../analysis/kubeadm/running-kubelets.ts';
import { nodeNameOf } from '../../analysis/pods.ts';
import { fieldAnchor } from '../../analysis/problem.ts';
import { findPodLosses, isOfClusterApi, type PodLosses } from '../../analysis/upgrade/node-settings.ts';

/** `kubeadm upgrade` writes the manifests and the file of the kubelet again from its ConfigMaps. Manual changes are lost. */
export default check({
	id: 'kubernetes/upgrade-undoes-setting',
	title: 'Next kubeadm upgrade undoes a setting',
	remedy: 'Add it to the configuration from which the nodes are made.',
	severity: 'warning',
	isHygiene: true,

	needs: ['kubeadmConfig', 'pods'],
	// The check of an upgrade lints the ConfigMaps, which are read for `kubeadmConfig` anyway.
	uses: ['hosts', 'nodes', 'configMaps'],
	acceptsPartial: 'kube-system',
	*run({ kubeadmConfig: { config }, pods, hosts = [], nodes }) {
		if (isOfClusterApi(nodes?.objects ?? [])) {
			yield { notApplicable: t('Cluster API replaces these nodes for an upgrade.') };
			return;
		}
		if (!config) {
			yield { notApplicable: t('The cluster has no kubeadm-config ConfigMap.') };
			return;
		}
		const { kubeletFields } = config;
		const all = [
			...findPodLosses(config, pods.objects)
				.filter(({ isReady }) => isReady)
				.flatMap(judgePod),
			...machinesOf(hosts).flatMap(machine => (kubeletFields ? judgeKubelet(machine, kubeletFields) : [])),
		];
		for (const same of Map.groupBy(all, ({ problem }) => problem.message).values()) {
			const nodes = t('It is set on {0}.', namesOf(same.map(({ node }) => node)));
			yield* same.slice(0, 1).map(({ problem }) => ({ ...problem, message: `${problem.message} ${nodes}` }));
		}
	},
});

interface OnNode {
	readonly node: string;
	readonly problem: Problem;
}

function judgePod({ pod, settings }: PodLosses): OnNode[] {
	const node = nodeNameOf(pod) ?? '';
	return settings.map(lost => ({
		node,
		problem: {
			message: describeLoss(lost),
			remedy: describeKeeping(lost),
			subject: { kind: 'cluster' },
			anchor:
				lost.kind === 'flag'
					? { kind: 'flag', component: lost.component, flags: [lost.name], member: node }
					: fieldAnchor(pod, ...lost.site.path),
			data: { program: lost.component, [lost.kind]: lost.name },
		},
	}));
}

/** A field that is not set on the node cannot be undone. `kubeadm-setting-not-running` reports it. */
function judgeKubelet(machine: Machine, kept: Readonly<Record<string, string>>): OnNode[] {
	return parseKubeletFiles(machine)
		.filter(document => isWrittenByKubeadm(document) && document.errors.length === 0)
		.flatMap(document => findLostFields(rootOf(document), kept))
		.filter(({ name, value }) => !isUnsetValue(name, value))
		.map(({ name, site, message }) => ({
			node: machine.name,
			problem: {
				message,
				remedy: describeKeepingField(),
				subject: { kind: 'cluster' },
				anchor: { kind: 'field', document: site.document.id, path: site.path, part: 'key' },
				data: { program: 'kubelet', field: name },
			},
		}));
}
