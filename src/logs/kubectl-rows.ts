import { commandIn } from '../base/shell/shell-prompt.ts';

/** A row of `kubectl get nodes` or `kubectl get pods`. */
export interface KubectlRow {
	readonly kind: 'node' | 'pod';
	readonly namespace?: string | undefined;
	readonly name: string;
	/** The columns that show its state. */
	readonly state: string;
	readonly isHealthy: boolean;
	readonly hasRestarted: boolean;
}

const header = /^(?:NAMESPACE +)?NAME +(?:READY +STATUS +RESTARTS|STATUS +ROLES) /;
const nodeRow =
	/^(?:node\/)?([a-z\d][a-z\d.-]*) +((Ready|NotReady|Unknown)(?:,SchedulingDisabled)?) +(?:\S+ +)?\d+[smhdy]/;
const podRow =
	/^(?:([a-z\d][a-z\d-]*) +)?(?:pod\/)?([a-z\d][a-z\d.-]*) +((\d+)\/(\d+) +([A-Z][\w:/]*)) +((\d+)(?: \((\w+) ago\))?) +\d+[smhdy]/;

/** A pod in a crash loop is Running between its crashes. Quorum default. */
const manyRestarts = 5;
/** The kubelet waits at most five minutes before the next start. */
const justNow = /^(?:\d+s|\dm(?:\d+s)?)$/;

export function kubectlRowIn(text: string): KubectlRow | undefined {
	const [, node, condition = '', readiness] = nodeRow.exec(text) ?? [];
	if (node !== undefined) {
		return { kind: 'node', name: node, state: condition, isHealthy: readiness === 'Ready', hasRestarted: false };
	}
	const [, namespace, name, columns = '', ready, all, status, restarts, count, ago = ''] = podRow.exec(text) ?? [];
	if (name === undefined) {
		return undefined;
	}
	const isLooping = status === 'Running' && Number(count) >= manyRestarts && justNow.test(ago);
	return {
		kind: 'pod',
		namespace,
		name,
		state: `${columns.replace(/ +/, ' ')}${isLooping ? `, RESTARTS ${restarts}` : ''}`,
		isHealthy: status === 'Completed' || (status === 'Running' && ready === all && !isLooping),
		hasRestarted: Number(count) > 0,
	};
}

/** Whether the text has such rows, and otherwise only their headers and prompts. */
export function isOnlyRows(lines: readonly string[]): boolean {
	const output = lines
		.map(line => line.trim())
		.filter(line => line !== '' && !header.test(line) && commandIn(line) === undefined);
	return output.length > 0 && output.every(line => kubectlRowIn(line) !== undefined);
}
