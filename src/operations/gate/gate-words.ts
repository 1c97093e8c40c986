import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { nameOrId, type ClusterState, type MemberState } from '../cluster-state.ts';
import type { MissingKeys, Side } from './comparison.ts';
import { differencesIn, findListed, findRightSide, findWrongSides } from './source.ts';

/** What the checks have found, and which keys differ. Empty if the members agree. */
export function describeDifferences(state: ClusterState): string[] {
	const messages = new Set(differencesIn(state).map(({ message }) => message));
	const { missingKeys = [], whyUnlisted = [] } = state.comparison ?? {};
	return [...messages, ...missingKeys.map(keys => describeKeys(state, keys)), ...whyUnlisted];
}

/** What is lost with the data of a member that differs from the right side. Empty for any other member. */
export function describeLoss(state: ClusterState, member: MemberState): string[] {
	const own = findWrongSides(state).find(side => side.some(reply => findListed(state, reply) === member));
	if (!own) {
		return [];
	}
	const right = findRightSide(state);
	const keys = state.comparison?.missingKeys.filter(
		({ has, lacks }) => has === own[0]?.endpoint && lacks === right?.[0]?.endpoint,
	);
	return [
		t(
			'The data of {0} differs from the data that the cluster keeps. Writes that only it has are lost.',
			nameOrId(member),
		),
		...(keys ?? []).map(each => describeKeys(state, each)),
		...(state.comparison?.whyUnlisted ?? []),
	];
}

function describeKeys({ comparison }: ClusterState, { has, lacks, count, names }: MissingKeys): string {
	const [here, there] = [has, lacks].map(endpoint =>
		nameSide(comparison?.sides.find(([first]) => first?.endpoint === endpoint) ?? []),
	);
	if (names.length === 0) {
		return t('There are more keys on {0} than on {1} ({2} more).', here ?? '', there ?? '', count);
	}
	const shown = count > names.length ? [...names, t('{0} more', count - names.length)] : names;
	return t(
		'Keys on {0} that are missing or different on {1} ({2}): {3}.',
		here ?? '',
		there ?? '',
		count,
		shown.join(', '),
	);
}

function nameSide(side: Side): string {
	return allNamesOf(side.map(({ memberName, endpoint }) => memberName ?? endpoint));
}
