import assert from 'node:assert/strict';
import type { Check } from '../../src/engine/check.ts';
import type { Facts } from '../../src/model/facts.ts';
import type { Anchor, Finding, ProblemData, Severity } from '../../src/model/finding.ts';
import type { KubeObject, Listing } from '../../src/model/kubernetes.ts';
import { resourceNames, type ResourceName } from '../../src/model/kubernetes-resources.ts';
import { factsOf } from '../support/facts.ts';

/** Differences from an empty, healthy cluster. Listings are written as lists of objects. */
export type Staging = {
	readonly [K in keyof Facts]?: K extends ResourceName ? readonly KubeObject[] | Listing : Facts[K];
};

/**
 * Objects and the expected findings of a check. The unit tests use the objects as written here, the server tests as returned
 * by a real API server.
 */
export interface Scene {
	readonly check: Check;
	readonly silent: readonly Staging[];
	readonly faults: readonly Fault[];
}

export interface Fault {
	readonly name: string;
	readonly given: Staging;
	/** All findings, most severe first. */
	readonly findings: readonly ExpectedFinding[];
}

interface ExpectedFinding {
	readonly severity: Severity;
	readonly message?: RegExp;
	readonly data?: ProblemData;
	/**
	 * `etcd --data-dir`, `etcd@m0 image` or `Service/default/web spec.ports.0`. If it is missing, the finding must have no
	 * anchor: it is shown on the name of its object.
	 */
	readonly anchor?: string;
}

export function scene(check: Check, silent: readonly Staging[], ...faults: readonly Fault[]): Scene {
	return { check, silent, faults };
}

export function assertFindings(actual: readonly Finding[], expected: readonly ExpectedFinding[]): void {
	assert.equal(actual.length, expected.length, actual.map(({ message }) => message).join('\n') || 'No findings.');
	expected.forEach(({ message, data }, index) => {
		assert.ok(message ?? data, 'A scene names the message or the data of each finding.');
		assert.match(actual[index]?.message ?? '', message ?? /./);
		assert.deepEqual(data && actual[index]?.data, data);
	});
	assert.deepEqual(
		actual.map(({ severity, anchor }) => ({ severity, anchor: anchor && formatAnchor(anchor) })),
		expected.map(({ severity, anchor }) => ({ severity, anchor })),
	);
}

function formatAnchor(anchor: Anchor): string {
	if (anchor.kind === 'object-field') {
		const { kindName, group, namespace, name, path } = anchor;
		const kind = group === '' ? kindName : `${kindName}.${group}`;
		return `${[kind, namespace, name].filter(Boolean).join('/')} ${path.join('.')}`;
	}
	assert.ok(anchor.kind === 'flag' || anchor.kind === 'image', 'A check of objects knows no files.');
	const owner = anchor.member === undefined ? anchor.component : `${anchor.component}@${anchor.member}`;
	return anchor.kind === 'image' ? `${owner} image` : [owner, ...anchor.flags].join(' --');
}

export function stagedFacts(staging: Staging): Facts {
	const entries = Object.entries(staging).map(([name, value]) => [
		name,
		isResource(name) && Array.isArray(value) ? { served: true, objects: value } : value,
	]);
	// Lists of objects were converted to listings above.
	return factsOf(Object.fromEntries(entries) as Partial<Facts>);
}

export function isResource(name: string): name is ResourceName {
	return resourceNames.some(each => each === name);
}
