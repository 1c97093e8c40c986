import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { manual, type ManualStep } from '../../model/action.ts';
import type { Facts, From } from '../../model/facts.ts';
import { stepMember } from '../analysis/votes.ts';
import { names } from './steps.ts';

/** For members whose host names do not resolve, and that no peer hears. */
export function findWhetherRuns(absent: readonly From[]): ManualStep {
	const members = absent.map(stepMember);
	const text = t(
		'Find out whether the pod, container or machine of {0} runs: its name often resolves only while it does. If it runs, restore the name in DNS, and skip the start.',
		names(members),
	);
	return manual(text, { members });
}

/** For members that may well run. The user can correct only an endpoint that they gave. */
export function makeNamesResolve(unresolved: readonly From[], endpoints: Facts['endpoints']): ManualStep {
	const isGiven = unresolved.every(
		({ endpoint }) => !endpoints.some(({ url, source }) => url === endpoint && source === 'discovered'),
	);
	const text = isGiven
		? t('Correct the endpoint, or check the DNS server.')
		: t(
				'The member list has the name {0}. If clients use it, restore it in DNS. Otherwise, diagnose from a machine that resolves it.',
				allNamesOf(unresolved.map(({ endpoint }) => hostOf(endpoint))),
			);
	return manual(text, { members: unresolved.map(stepMember), effect: 'restores' });
}
