import type { Subject } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { nameOfLog } from '../logs/log-name.ts';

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
