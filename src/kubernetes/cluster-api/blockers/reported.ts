import { textOf, type Condition, type KubeObject } from '../../../model/kubernetes.ts';
import { isNegative, newConditionsOf, oldConditionsOf } from '../objects.ts';
import { currentConditionsOf } from '../progress.ts';

/** Whether a condition reports an error rather than a wait. Providers also give waits the severity Warning. */
export function isError({ reason, message, severity }: Condition): boolean {
	return (
		severity === 'Error' ||
		/Fail|Error|Invalid|Denied|Exceeded|Forbidden|Unauthorized|^BYOHostsUnavailable$/.test(reason) ||
		/\b(?:failed|error|errors|invalid|denied|exceeded|forbidden|unable to|cannot|not found)\b|[a-z]Failed\b/i.test(
			message,
		)
	);
}

/** The error that an object reports; the condition `Ready` only if no other has one, because it sums them up. */
export function errorIn(object: KubeObject): Condition | undefined {
	const errors = currentConditionsOf(object).filter(each => isFailing(each) && isError(each));
	const error = errors.find(({ type }) => type !== 'Ready') ?? errors[0];
	return terminalErrorIn(object) ?? (error && detailed(object, error));
}

function isFailing({ type, status, reason }: Condition): boolean {
	if (isNegative(type)) {
		return type === 'Deleting' && status === 'True';
	}
	return status === 'False' || (status === 'Unknown' && reason === 'InternalError');
}

/**
 * The newer conditions hide the text of an error, or only say that an object scales up, while the older ones have it.
 * The time stays that of the newer one: an older one starts anew whenever its message changes.
 */
export function detailed(object: KubeObject, condition: Condition): Condition {
	const isScaling = condition.type === 'ScalingUp' && !condition.message.includes('blocked');
	if (newConditionsOf(object).length === 0 || !(isScaling || condition.message.includes('check controller logs'))) {
		return condition;
	}
	const type = isScaling ? 'MachinesCreated' : condition.type;
	const older = oldConditionsOf(object).find(each => each.type === type && each.status === 'False' && isError(each));
	return older ? { ...older, lastTransitionTime: condition.lastTransitionTime } : condition;
}

/** Every controller writes a status soon after it first sees an object. */
export function isUnprocessed(object: KubeObject): boolean {
	return Object.keys(object['status'] ?? {}).length === 0;
}

/** In the older contract, a failure that the provider does not retry. */
export function terminalErrorIn(object: KubeObject): Condition | undefined {
	const field = (name: string) =>
		textOf(object, 'status', name) ?? textOf(object, 'status', 'deprecated', 'v1beta1', name);
	const [reason = '', message] = [field('failureReason'), field('failureMessage')];
	return message === undefined
		? undefined
		: { type: 'Failure', status: 'False', reason, message, lastTransitionTime: '' };
}
