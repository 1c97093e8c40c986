import type { Subject } from './finding.ts';

/** Identifies a subject across runs, so that they can be compared. */
export function subjectKey(subject: Subject): string {
	switch (subject.kind) {
		case 'cluster':
			return 'cluster';
		case 'member':
			return `member ${subject.id ?? subject.endpoint}`;
		case 'file':
			return `file ${subject.document}`;
		case 'object':
			return `object ${objectKey(subject)}`;
	}
}

/** `kind/name` or `kind/namespace/name`, with the API group if it is not the core group. */
export function objectKey({ apiVersion, kindName, namespace, name }: Extract<Subject, { kind: 'object' }>): string {
	const [group] = apiVersion.includes('/') ? apiVersion.split('/') : [];
	return [group === undefined ? kindName : `${kindName}.${group}`, namespace, name]
		.filter(part => part !== undefined)
		.join('/');
}
