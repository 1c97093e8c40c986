import { t } from '../../../base/localize.ts';
import { kindAndName } from '../../../kubernetes/analysis/managers/manager-words.ts';
import type { Facts } from '../../../model/facts.ts';
import { fieldOf } from '../../../model/kubernetes.ts';
import { findChangeTime } from '../compare-groups.ts';
import { listFieldDifferences, toFieldChange, type FieldDifference } from '../field-differences.ts';
import type { Described, Difference } from '../state-source.ts';

/** A new object of these kinds changes what happens to others. */
const ruleKinds =
	/^(?:NetworkPolicy|ResourceQuota|LimitRange|\w+WebhookConfiguration|APIService|FlowSchema|PriorityLevelConfiguration)$/;

/** The fields that differ. While the generation of an object stays, so does its spec, however a source spells its defaults. */
export function listObjectFields({ before, after }: Difference): FieldDifference[] {
	if (before?.content === undefined || after?.content === undefined) {
		return [];
	}
	const isSameSpec =
		before.generation !== undefined && before.generation === after.generation && before.uid === after.uid;
	const all = listFieldDifferences(before.content, after.content);
	return all.filter(({ path, label }) => !(isSameSpec && path[0] === 'spec') && label !== 'spec.clusterIPs');
}

/** Scaling, a restart, a note, or one more label. */
export function isRoutineField({ path, label, before, after }: FieldDifference): boolean {
	if (label === 'spec.replicas') {
		return after !== 0;
	}
	const isNewLabel =
		path[0] === 'metadata' && before === undefined && !JSON.stringify([path, after]).includes('pod-security');
	return path.includes('annotations') || isNewLabel;
}

export function describeObject(difference: Difference, { hosts }: Partial<Facts>): Described | undefined {
	const { before, after, item } = difference;
	const [program = '', node = ''] = item.name.split(' ');
	// The files of a host say more.
	if (!item.object && hosts?.some(host => 'state' in host && host.state.nodeName === node)) {
		return undefined;
	}
	const subject = item.object ? kindAndName(item.object) : t('{0} on {1}', program, node);
	if (!before || !after) {
		return { subject, fields: [], isRoutine: after !== undefined && !ruleKinds.test(item.object?.kind ?? '') };
	}
	const all = listObjectFields(difference);
	const telling = all.filter(field => !isRoutineField(field));
	if (all.length > 0) {
		const fields = (telling.length > 0 ? telling : all).map(each => toFieldChange({ ...each, label: shorten(each) }));
		return { subject, fields, isRoutine: telling.length === 0 };
	}
	const isReplaced = before.uid !== undefined && after.uid !== undefined && before.uid !== after.uid;
	const hasSpec = fieldOf(after.content, 'spec') !== undefined;
	const isWritten = hasSpec
		? (after.generation ?? 0) > (before.generation ?? Infinity)
		: findChangeTime(difference) !== undefined;
	const hasHiddenValues =
		item.object !== undefined &&
		(after.content === undefined || /^(?:ConfigMap|\w+Configuration)$/.test(item.object.kind) || hasSpec);
	// The spec of a workload has a new generation after each restart.
	return isReplaced || (isWritten && hasHiddenValues)
		? { subject, fields: [], isRoutine: hasSpec && !isReplaced }
		: undefined;
}

function shorten({ label }: FieldDifference): string {
	return label.replace(/^(?:spec\.(?:jobTemplate\.spec\.)?(?:template\.spec\.)?|metadata\.|data\.|nodeInfo\.)/, '');
}
