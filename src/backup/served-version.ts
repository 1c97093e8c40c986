import { fieldOf, itemsOf, jsonEntriesOf, textOf, type KubeObject } from '../model/kubernetes.ts';
import { asServed } from './as-served.ts';

/** Stored versions whose fields are the same in their successor. Every API server since 1.23 serves the successor. */
const successors: Readonly<Record<string, string>> = {
	'PodDisruptionBudget policy/v1beta1': 'policy/v1',
	'CronJob batch/v1beta1': 'batch/v1',
	'HorizontalPodAutoscaler autoscaling/v2beta2': 'autoscaling/v2',
};

/** How the definition of a custom resource serves it. */
export interface Serving {
	readonly apiVersion: string;
	/** Without the subresource `status`, it is a field like any other. */
	readonly keepsStatus: boolean;
}

/** Undefined if only the conversion webhook of the definition could give a served version. */
export function servingOf(object: KubeObject, definition: KubeObject | undefined): Serving | undefined {
	if (!definition) {
		return { apiVersion: object.apiVersion, keepsStatus: false };
	}
	const spec = asServed(definition)['spec'];
	const nameOf = (version: Parameters<typeof textOf>[0]) => `${textOf(spec, 'group')}/${textOf(version, 'name')}`;
	const served = itemsOf(spec, 'versions').filter(version => fieldOf(version, 'served') === true);
	const others = textOf(spec, 'conversion', 'strategy') === 'Webhook' ? [] : served;
	const version =
		served.find(each => nameOf(each) === object.apiVersion) ??
		others.find(each => fieldOf(each, 'storage') === true) ??
		others[0];
	return version === undefined
		? undefined
		: { apiVersion: nameOf(version), keepsStatus: !fieldOf(version, 'subresources', 'status') };
}

/** A built-in object in a version that API servers accept. */
export function inServedVersion(stored: KubeObject): KubeObject {
	const object = asServed(stored);
	const apiVersion = successors[`${object.kind} ${object.apiVersion}`];
	if (apiVersion === undefined) {
		return object;
	}
	return object.kind === 'PodDisruptionBudget' ? budgetOf({ ...object, apiVersion }) : { ...object, apiVersion };
}

/** An empty selector matches no pod in v1beta1 and every pod in v1. The API server stores the difference with this key. */
const emptySelectorKey = 'pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match';

function budgetOf(budget: KubeObject): KubeObject {
	const spec = Object.fromEntries(jsonEntriesOf(budget, 'spec'));
	if (spec['selector'] && jsonEntriesOf(spec, 'selector').length === 0) {
		const matchExpressions = [{ key: emptySelectorKey, operator: 'Exists' }];
		return { ...budget, spec: { ...spec, selector: { matchExpressions } } };
	}
	const matchesAll = itemsOf(spec, 'selector', 'matchExpressions').some(
		each => textOf(each, 'key') === emptySelectorKey && textOf(each, 'operator') === 'DoesNotExist',
	);
	return matchesAll ? { ...budget, spec: { ...spec, selector: {} } } : budget;
}
