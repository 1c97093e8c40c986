import { parseQuantity } from '../../../base/formats/kubernetes-quantity.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { isWhole, type Surroundings } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, problemAt, sitesAt, textAt, type Site } from '../../analysis/config-tree.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { canHideFields, readField, readScalar } from '../../kubeadm/value.ts';

/** The static memory manager starts only if `reservedMemory` is exactly what the node keeps from its pods. */
export function* judgeReservedMemory(root: Site, around: Surroundings): Generator<Problem> {
	const policy = fieldAt(root, 'memoryManagerPolicy');
	if (!policy || textAt(policy) !== 'Static' || !isWhole(root.document) || canHideFields(root)) {
		return;
	}
	const settings = effectiveComponents(root, around, 'kubelet').flatMap(each => each.settings);
	const list = fieldAt(root, 'reservedMemory');
	const given = sum(sitesAt(root, ['reservedMemory', '*']).map(item => readField(item, 'limits.memory')?.text));
	const needed = sum([
		readField(root, 'kubeReserved.memory')?.text,
		readField(root, 'systemReserved.memory')?.text,
		readThreshold(root),
	]);
	const isOverridden = settings.some(({ flag, isField }) => !isField && /reserved|eviction/.test(flag));
	if (list?.node.kind === 'list' && !isOverridden && Number.isFinite(given + needed) && given !== needed) {
		const inMi = (bytes: number): string => `${Number((bytes / 2 ** 20).toFixed(2))}Mi`;
		const message = t(
			'reservedMemory is {0}, but must be {1}: the memory of kubeReserved, systemReserved and evictionHard.',
			inMi(given),
			inMi(needed),
		);
		yield problemAt(list, message, { part: 'key' });
	}
}

function readThreshold(root: Site): string | undefined {
	const hard = fieldAt(root, 'evictionHard');
	const own = hard && (canHideFields(hard) ? hard : fieldAt(hard, 'memory.available'));
	if (own) {
		return readScalar(own).text;
	}
	return hard?.node.kind !== 'map' || booleanOf(fieldAt(root, 'mergeDefaultEvictionSettings')) ? '100Mi' : undefined;
}

/** NaN for a placeholder or a percentage. */
function sum(quantities: readonly (string | undefined)[]): number {
	return quantities.reduce((total, text) => total + (parseQuantity(text ?? '0') ?? NaN), 0);
}
