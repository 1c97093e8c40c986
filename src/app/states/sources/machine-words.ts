import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { itemsOf } from '../../../model/kubernetes.ts';
import { listLacking, type FieldDifference } from '../field-differences.ts';

/** What differs in the item `name` of a machine, as clauses. Empty for an item whose fields people know by name. */
export function describeMachineField(name: string, field: FieldDifference, hosts: string): string[] {
	const [old, present] = [itemsOf(field.before), itemsOf(field.after)];
	const [added, removed] = [listLacking(present, old).map(String), listLacking(old, present).map(String)];
	switch (name) {
		case 'firewall':
			// A rule is read only once it has stopped a packet, so it need not be new.
			return [
				...join(added).map(rules => t('The firewall on {0} now blocks packets ({1})', hosts, rules)),
				...join(removed).map(rules => t('The firewall on {0} no longer blocks packets ({1})', hosts, rules)),
			];
		case 'network':
			return added.length > 0 && removed.length > 0
				? [t('The address of {0} changed from {1} to {2}', hosts, namesOf(removed), namesOf(added))]
				: [
						...added.map(address => t('{0} got the address {1}', hosts, address)),
						...removed.map(address => t('{0} lost the address {1}', hosts, address)),
					];
		case 'memory':
			return [
				...join(added).map(devices => t('Swap on {0} was turned on ({1})', hosts, devices)),
				...join(removed).map(devices => t('Swap on {0} was turned off ({1})', hosts, devices)),
			];
		case 'routes':
			return [describeRoute(field, hosts)];
		case 'mounts':
			return [t('The mount of {0} on {1} changed from {2} to {3}', field.label, hosts, ...valuesOf(field))];
		default:
			return [];
	}
}

/** One text for all names, or none. */
function join(names: readonly string[]): string[] {
	return names.length > 0 ? [namesOf(names)] : [];
}

function valuesOf({ before = '', after = '' }: FieldDifference): [before: string, after: string] {
	return [String(before), String(after)];
}

/** Its value is the gateway, the device, or a word such as `blackhole`. */
function describeRoute(field: FieldDifference, hosts: string): string {
	const [before, after] = valuesOf(field);
	if (before === '') {
		return t('{0} got a route to {1} ({2})', hosts, field.label, after);
	}
	return after === ''
		? t('{0} lost the route to {1} ({2})', hosts, field.label, before)
		: t('The route to {0} on {1} changed from {2} to {3}', field.label, hosts, before, after);
}
