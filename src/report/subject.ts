import type { Subject } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { nameOfLog } from '../logs/log-name.ts';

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

export function subjectName(subject: Subject): string {
	switch (subject.kind) {
		case 'cluster':
			return t('cluster');
		case 'member':
			return subject.name || subject.endpoint;
		case 'file':
			return nameOfLog(subject.document);
		case 'object':
			return subject.name;
	}
}
