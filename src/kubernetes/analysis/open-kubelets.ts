import { t } from '../../base/localize.ts';
import { kubeletAccessFlags, type OpenAccess } from '../../config/analysis/open-access.ts';
import { kubernetesFlag } from '../../config/schema/flags/kubernetes-flags.ts';
import type { Facts } from '../../model/facts.ts';
import type { Outcome } from '../../model/finding.ts';
import type { Flags } from '../../model/flags.ts';
import { kubeletConfigMap } from './kubeadm/kubelet-config-map.ts';
import { subjectOfObject } from './problem.ts';

type KubeletFacts = Pick<Facts, 'nodes'> & Partial<Pick<Facts, 'kubeletAccess' | 'kubeadmConfig'>>;

/** What `judge` finds in the kubelets that were read, or else in the settings that kubeadm gives to nodes. */
export function* findOpenKubelets(
	{ nodes, kubeletAccess = [], kubeadmConfig }: KubeletFacts,
	judge: (settings: Flags) => readonly OpenAccess[],
): Generator<Outcome> {
	const found = kubeletAccess.flatMap(({ node, settings }) => judge(settings).map(open => ({ ...open, node })));
	for (const { node, flag, message, severity } of found) {
		const subject = { kind: 'object', apiVersion: 'v1', kindName: 'Node', name: node } as const;
		yield { message: t('{0}: {1}', node, message), severity, subject, data: { flag } };
	}
	const fields = kubeadmConfig?.config?.kubeletFields ?? {};
	const shared = kubeletAccessFlags.flatMap(flag => {
		const value = fields[kubernetesFlag('kubelet', flag)?.field ?? ''];
		return value === undefined ? [] : [[flag, value]];
	});
	for (const { flag, message, severity } of judge(Object.fromEntries(shared))) {
		if (found.every(each => each.flag !== flag)) {
			yield {
				message: t(
					'The ConfigMap kubelet-config gives this setting to each node that joins or is upgraded. {0}',
					message,
				),
				severity,
				subject: subjectOfObject(kubeletConfigMap),
				data: { flag },
			};
		}
	}
	if (kubeletAccess.length === 0 && nodes.objects.length > 0) {
		yield {
			notApplicable: t('The API server did not show the settings of a kubelet. A diagnosis of the nodes reads them.'),
		};
	}
}
