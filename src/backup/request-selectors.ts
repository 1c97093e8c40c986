import { fieldOf, textOf, type Json, type KubeObject } from '../model/kubernetes.ts';

type Accept = (object: KubeObject) => boolean;

/** `app=web,tier!=db,env in (a,b),!canary`, and `status.phase=Running,spec.nodeName=a` on any field. Throws `SyntaxError`. */
export function selecting(query: URLSearchParams): Accept {
	const labels = termsOf(query.get('labelSelector') ?? '');
	const fields = termsOf(query.get('fieldSelector') ?? '');
	return object =>
		labels.every(term => term(key => textOf(object, 'metadata', 'labels', key))) &&
		fields.every(term => term(path => fieldText(object, path)));
}

/** A value that a field selector requires. */
export interface RequiredField {
	readonly path: string;
	readonly value: string;
}

/** `kubectl describe` and `kubectl events` select by these fields, among all events or pods. */
const indexedPaths = ['involvedObject.name', 'spec.nodeName', 'metadata.name'];

/** The term of the field selector that an index can answer. */
export function indexedTermOf(query: URLSearchParams): RequiredField | undefined {
	return (query.get('fieldSelector') ?? '')
		.split(',')
		.map(term => /^([\w.]+)==?([\w.:-]+)$/.exec(term.trim()) ?? [])
		.map(([, path = '', value = '']) => ({ path, value }))
		.find(({ path }) => indexedPaths.includes(path));
}

type Term = (valueOf: (key: string) => string | undefined) => boolean;

function termsOf(selector: string): Term[] {
	// Commas in parentheses separate values.
	return selector
		.split(/,(?![^(]*\))/)
		.map(text => text.trim())
		.filter(text => text !== '')
		.map(termOf);
}

function termOf(text: string): Term {
	const [, key = '', operator, value = ''] = /^([^\s=!]+)\s*(==|=|!=)\s*(.*)$/.exec(text) ?? [];
	if (operator !== undefined) {
		return valueOf => (valueOf(key) === value) === (operator !== '!=');
	}
	const [, name = '', word, list = ''] = /^(\S+)\s+(in|notin)\s*\(([^)]*)\)$/.exec(text) ?? [];
	if (word !== undefined) {
		const values = list.split(',').map(each => each.trim());
		return valueOf => values.includes(valueOf(name) ?? '\0') === (word === 'in');
	}
	const [, not, label] = /^(!?)\s*([\w./-]+)$/.exec(text) ?? [];
	if (label === undefined) {
		throw new SyntaxError(text);
	}
	return valueOf => (valueOf(label) === undefined) === (not === '!');
}

/** Selectable fields of built-in kinds that are not texts. Objects omit their zero value. */
const zeroValues: Readonly<Record<string, string>> = {
	'Node spec.unschedulable': 'false',
	'Pod spec.hostNetwork': 'false',
	'ReplicaSet status.replicas': '0',
	'ReplicationController status.replicas': '0',
	'Job status.successful': '0',
};

/** Selectable fields with another name in the object. The first that is set counts. */
const aliases: Readonly<Record<string, readonly string[]>> = {
	'Job status.successful': ['status.succeeded'],
	'Event source': ['source.component', 'reportingComponent'],
};

/** Any other field that is missing equals the empty text, as for an API server. */
function fieldText(object: KubeObject, path: string): string {
	const name = `${object.kind} ${path}`;
	const values: (Json | null | undefined)[] = (aliases[name] ?? [path]).map(each =>
		fieldOf(object, ...each.split('.')),
	);
	return String(values.find(value => (value ?? '') !== '') ?? zeroValues[name] ?? '');
}
