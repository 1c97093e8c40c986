import { check } from '../../../engine/check.ts';
import { labelsOf } from '../../analysis/nodes.ts';
import { fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { selects } from '../../analysis/selectors.ts';
import { intercepts, webhooksOf } from '../../analysis/webhooks.ts';
import { jsonEntriesOf, fieldOf, itemsOf, type Json, type KubeObject, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** If such a webhook is down, it blocks changes to leases or pods of kube-system, and so can prevent its own recovery. */
export default check({
	id: 'kubernetes/webhook-guards-control-plane',
	title: 'Webhook with failurePolicy Fail can block the control plane',
	remedy: 'Exclude kube-system and the webhook’s own namespace with namespaceSelector or matchConditions.',
	severity: 'warning',
	needs: ['validatingWebhookConfigurations', 'mutatingWebhookConfigurations', 'namespaces'],
	// Source: kubernetes.io, Admission webhook good practices
	*run(facts) {
		for (const { configuration, webhook, name, index, isFatal } of webhooksOf(facts)) {
			const own = textOf(webhook, 'clientConfig', 'service', 'namespace');
			const guarded = ['kube-system', own]
				.filter(each => each !== undefined)
				.filter(namespace =>
					selects(fieldOf(webhook, 'namespaceSelector'), namespaceLabels(facts.namespaces.objects, namespace)),
				);
			const what = vitalResourceOf(webhook);
			// Match conditions (CEL) are not evaluated.
			const isNarrowed =
				itemsOf(webhook, 'matchConditions').length > 0 || jsonEntriesOf(webhook, 'objectSelector').length > 0;
			if (isFatal && !isNarrowed && what !== undefined && guarded.length > 0) {
				yield problemWith(
					configuration,
					t(
						'Webhook {0} intercepts requests for {1} in {2}. These requests fail while the webhook is not reachable.',
						name,
						what,
						[...new Set(guarded)].join(', '),
					),
					{ anchor: fieldAnchor(configuration, 'webhooks', index, 'namespaceSelector') },
				);
			}
		}
	},
});

const vital: readonly (readonly [group: string, resource: string])[] = [
	['', 'pods'],
	['coordination.k8s.io', 'leases'],
];

/** The first critical resource that a webhook intercepts on create or update. */
function vitalResourceOf(webhook: Json): string | undefined {
	return vital.find(([group, name]) => intercepts(webhook, group, name))?.[1];
}

function namespaceLabels(namespaces: readonly KubeObject[], name: string): Readonly<Record<string, string>> {
	const found = namespaces.find(({ metadata }) => metadata.name === name);
	// The API server sets this label on every namespace.
	return { 'kubernetes.io/metadata.name': name, ...(found && labelsOf(found)) };
}
