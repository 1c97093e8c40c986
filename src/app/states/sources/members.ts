import { formatBytes } from '../../../base/bytes.ts';
import { t } from '../../../base/localize.ts';
import type { Facts } from '../../../model/facts.ts';
import { fieldOf } from '../../../model/kubernetes.ts';
import { knownMembers, summarizeMembers } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import type { StateGroup, StateItem } from '../../../model/states/kept-state.ts';
import { listFieldDifferences, toFieldChange } from '../field-differences.ts';
import { mentions, type Difference, type ReadAt, type StateSource } from '../state-source.ts';

function listMembers({ memberLists = [] }: Partial<Facts>): StateItem[] {
	// A member gets its name and its client URLs when it starts.
	return knownMembers({ memberLists }).map(({ id, name, peerUrls, clientUrls, isLearner }) => ({
		name: id,
		content: { name, peerUrls, clientUrls, isLearner },
	}));
}

/** Only a member that responds shows these. */
function listSettings(facts: Partial<Facts>): StateItem[] {
	const members = summarizeMembers(facts).flatMap(({ name, version, quotaBytes }) =>
		name === '' || version === undefined
			? []
			: [
					{ name: `${name} version`, content: { name, version } },
					...(quotaBytes
						? [{ name: `${name} quota`, content: { name, '--quota-backend-bytes': formatBytes(quotaBytes) } }]
						: []),
				],
	);
	const [first] = answersOf(facts.authentication ?? []);
	return [...members, ...(first ? [{ name: 'authentication', content: { ...first.answer } }] : [])];
}

function* readGroups(facts: Partial<Facts>, readAt: ReadAt): Generator<void, StateGroup[]> {
	const at = readAt('memberLists');
	const members = listMembers(facts);
	yield;
	if (at === undefined || members.length === 0) {
		return [];
	}
	return [
		{ name: 'members', source: 'members', readAt: at, isComplete: true, items: members },
		{ name: 'settings of members', source: 'members', readAt: at, isComplete: false, items: listSettings(facts) },
	];
}

function nameOf({ name, content }: StateItem): string {
	const own: unknown = Reflect.get(Object(content), 'name');
	return typeof own === 'string' && own !== '' ? own : name;
}

/** Empty for a setting of a member. */
function listEvents({ before, after, item }: Difference): string[] {
	if (!before || !after) {
		return [after ? t('etcd member {0} was added', nameOf(item)) : t('etcd member {0} was removed', nameOf(item))];
	}
	const hasChanged = (field: string): boolean => fieldOf(before.content, field) !== fieldOf(after.content, field);
	if (hasChanged('enabled')) {
		const isOn = fieldOf(after.content, 'enabled') === true;
		return [isOn ? t('etcd authentication was turned on') : t('etcd authentication was turned off')];
	}
	return hasChanged('authRevision') ? [t('etcd users or roles were changed')] : [];
}

/** What the endpoints of etcd show. */
export const memberStates: StateSource = {
	name: 'members',
	readGroups,
	describe(difference) {
		const { before, after, item } = difference;
		const fields = before && after ? listFieldDifferences(before.content, after.content).map(toFieldChange) : [];
		const subject = item.name === 'authentication' ? t('etcd authentication') : t('etcd member {0}', nameOf(item));
		const described = { subject, fields, toClauses: () => listEvents(difference), isRoutine: false };
		return before && after && fields.length === 0 ? undefined : described;
	},
	relate(_facts, { findings, text }) {
		const isOfEtcd = findings.some(({ check }) => check.startsWith('etcd/'));
		return ({ item }) => (!isOfEtcd ? 'none' : mentions(text, nameOf(item)) ? 'needed' : 'shared');
	},
};
