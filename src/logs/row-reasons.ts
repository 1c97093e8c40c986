import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import { manual } from '../model/action.ts';
import type { LogMessage } from '../model/log-facts.ts';
import type { FoundReason } from './find-reasons.ts';
import { kubectlRowIn, type KubectlRow } from './kubectl-rows.ts';

const maxNamed = 5;

/** The nodes and pods that tables of kubectl show as unhealthy. Of several rows for one object, the last counts. */
export function rowReasons(messages: readonly LogMessage[]): FoundReason[] {
	const rows = messages.flatMap(message => {
		const row = kubectlRowIn(message.text);
		return row ? [{ ...row, message }] : [];
	});
	const latest = new Map(rows.map(row => [`${row.kind} ${labelOf(row)}`, row]));
	return (['node', 'pod'] as const).flatMap(kind => {
		const own = [...latest.values()].filter(row => row.kind === kind && !row.isHealthy);
		const [first] = own;
		if (!first) {
			return [];
		}
		const reason = {
			id: `${kind}-not-ready`,
			layer: kind === 'node' ? ('kubelet' as const) : ('workloads' as const),
			because: becauseOf(kind, own),
			key: own.map(row => `${row.kind} ${labelOf(row)} ${row.state}`).join('\n'),
			line: first.message.text,
			steps: [manual(nextStepFor(first))],
			isSymptom: kind === 'node',
		};
		return [{ reason, messages: own.map(({ message }) => message), isFatal: false }];
	});
}

function labelOf({ namespace, name }: KubectlRow): string {
	return namespace === undefined ? name : `${namespace}/${name}`;
}

function becauseOf(kind: KubectlRow['kind'], rows: readonly KubectlRow[]): string {
	const named = rows.slice(0, maxNamed).map(row => (kind === 'node' ? row.name : `${labelOf(row)} (${row.state})`));
	const list = [...named, ...(rows.length > maxNamed ? ['…'] : [])].join(', ');
	if (rows.length === 1) {
		return kind === 'node'
			? t('the node {0} is not ready, and this output does not show why', list)
			: t('the pod {0} is not healthy, and this output does not show why', list);
	}
	return kind === 'node'
		? t('{0} nodes are not ready, and this output does not show why: {1}', rows.length, list)
		: t('{0} pods are not healthy, and this output does not show why: {1}', rows.length, list);
}

function nextStepFor({ kind, namespace, name, hasRestarted }: KubectlRow): string {
	const object = namespace === undefined ? [name] : [name, '--namespace', namespace];
	const describe = shellCommand(['kubectl', 'describe', kind, ...object]);
	if (kind === 'node') {
		return t('Inspect the output of `{0}`. In a new cluster, install a pod network add-on (CNI) first.', describe);
	}
	return hasRestarted
		? t('Inspect the output of `{0}` and `{1}`.', shellCommand(['kubectl', 'logs', ...object, '--previous']), describe)
		: t('Inspect the output of `{0}`.', describe);
}
