import { applicable } from '../../../backup/applicable.ts';
import { labelOf, type Restored } from '../../../backup/restoration.ts';
import { exactJsonText } from '../../../base/formats/exact-json.ts';
import { t } from '../../../base/localize.ts';
import { ApiError } from '../../../kubernetes/client/api-client.ts';
import { isDefaultAccount, targetOf } from '../../undelete-plan.ts';
import { notServed, type LiveObjects } from './live-objects.ts';
import { rejectionOf } from './rejection.ts';

export interface Rejected {
	readonly label: string;
	readonly why: string;
}

/** A dry run stores nothing, so it cannot judge an object that needs an earlier one of the plan. */
export async function tryAll(
	objects: readonly Restored[],
	live: LiveObjects,
	progress: (message: string) => void,
): Promise<{ readonly accepted: number; readonly rejected: readonly Rejected[] }> {
	const planned = new Set(objects.map(({ object }) => labelOf(object)));
	const rejected: Rejected[] = [];
	const allowed = new Map<string, boolean>();
	let accepted = 0;
	for (const each of objects) {
		const { object, adjustments, definition } = each;
		const [label, target] = [labelOf(object), targetOf(each)];
		progress(t('Dry run of {0}', label));
		if (planned.has(`CustomResourceDefinition/${definition}`)) {
			continue;
		}
		if (!(await live.serves(target))) {
			rejected.push({ label, why: notServed(target).message });
		} else if (planned.has(`Namespace/${target.namespace}`)) {
			const question = `${target.apiVersion} ${target.kind} ${target.namespace}`;
			allowed.set(question, allowed.get(question) ?? (await live.mayCreate(target)));
			if (!allowed.get(question)) {
				rejected.push({ label, why: t('You do not have the permission to create it.') });
			}
		} else {
			try {
				await live.dryRun(target, exactJsonText(applicable(object, () => false, adjustments)));
				accepted++;
			} catch (error) {
				if (!(error instanceof ApiError)) {
					throw error;
				}
				if (!isDefaultAccount(object) && !waitsFor(error, each, objects)) {
					rejected.push({ label, why: rejectionOf(error, object) });
				}
			}
		}
	}
	return { accepted, rejected };
}

/** Whether the API server misses an object that the plan creates earlier, such as the ServiceAccount of a pod. */
function waitsFor({ message }: ApiError, own: Restored, objects: readonly Restored[]): boolean {
	const missing = /"([^"]+)" not found|with name (\S+) was found/.exec(message);
	const name = missing?.[1] ?? missing?.[2];
	return objects.slice(0, objects.indexOf(own)).some(({ object }) => object.metadata.name === name);
}
