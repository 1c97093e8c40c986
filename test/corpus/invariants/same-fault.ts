import assert from 'node:assert/strict';
import { score } from '../../drills/score.ts';
import type { Invariant, Judged } from '../invariant.ts';

/** The first cause by each access for which it is right. */
function findRightCauses(accesses: readonly Judged[]) {
	const right = accesses.filter(each => each.drill.faults.length === 1 && score(each.drill, each) === 'right');
	return new Map(right.map(({ access, report }) => [access, report.causes[0]]));
}

export const sameFaultId: Invariant<readonly Judged[]> = {
	title: 'One fault has the same ID for every access that shows its reason',
	check(accesses, count) {
		const hasNewAddress = accesses.some(({ drill }) => drill.faults.some(({ target }) => target === 'address'));
		const faults = [...findRightCauses(accesses)]
			.map(([access, { fault }]) => [access, fault])
			// This one only quotes an error.
			.filter(([, fault]) => fault !== 'component-fails')
			// The peers log only that a certificate lacks the address, and not which of the two has changed.
			.filter(([access, fault]) => !(hasNewAddress && access === 'saved' && fault === 'certificate-unusable'));
		if (faults.length > 1) count('a fault with several accesses');
		assert.ok(new Set(faults.map(([, fault]) => fault)).size <= 1, faults.join(' '));
	},
};

const ofLogs = ['log/member-exits', 'host/component-fails', 'kubernetes/component-exits'];

/** A saved log does not show its host. */
const withoutObject = (title: string) => title.replace(/^.*?: /, '');

export const sameTitle: Invariant<readonly Judged[]> = {
	title: 'One fault has the same title in a saved log, the log of a pod and the log on its host',
	check(accesses, count) {
		const causes = findRightCauses(accesses);
		const onHost = causes.get('ssh');
		if (onHost?.cause !== 'host/component-fails') return;
		for (const access of ['saved', 'kubeconfig'].filter(each => ofLogs.includes(causes.get(each)?.cause))) {
			assert.equal(withoutObject(causes.get(access).title), withoutObject(onHost.title), access);
			count('a title from two logs');
		}
	},
};
