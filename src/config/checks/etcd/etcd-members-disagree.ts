import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { listedMemberLabel, peersOf, type ListedMember } from '../../schema/etcd/etcd-clusters.ts';
import { processKinds, settingOf } from '../../schema/components.ts';

/**
 * Members with different lists create separate clusters, and a name with two addresses is reachable at only one of
 * them. A list that grows from member to member is correct, because later members join an existing cluster.
 */
export default configCheck({
	id: 'config/etcd-members-disagree',
	title: 'etcd members have conflicting initial-cluster settings',
	remedy:
		'Use the same initial-cluster and initial-cluster-token for all members that start together, and one URL for each member name.',
	severity: 'error',
	comparesFiles: true,
	kinds: processKinds,
	*each(root, around) {
		const { own, all } = peersOf(root, around);
		// Several files for one member are alternatives, and it is not known which one is used.
		const hasVariants = ({ name }: ListedMember) => all.filter(each => each.name === name).length > 1;
		for (const member of own.filter(each => !hasVariants(each))) {
			for (const other of all.filter(
				each => each.process.root.document.id !== root.document.id && !hasVariants(each),
			)) {
				const outcome = judge(member, other);
				if (outcome) {
					yield outcome;
					break;
				}
			}
		}
	},
});

function judge(member: ListedMember, other: ListedMember): Outcome | undefined {
	const { site } = member.list;
	const who = listedMemberLabel(other);
	const split = [...member.pairs].find(pair =>
		[...other.pairs].some(each => nameOf(each) === nameOf(pair) && each !== pair),
	);
	if (split !== undefined && !other.pairs.has(split) && countOf(member, split) === 1 && countOf(other, split) === 1) {
		return problemAt(site, t('The file of "{0}" has a different URL for "{1}".', who, nameOf(split)));
	}
	const tokens = [member, other].map(({ process }) => settingOf(process, 'initial-cluster-token'));
	if (!member.isNew || !other.isNew) {
		return undefined;
	}
	if (!isSame(member.pairs, other.pairs)) {
		return problemAt(
			site,
			t('The file of "{0}" lists different members. Each of the two would start its own cluster.', who),
		);
	}
	const [own, its] = tokens;
	const isOther =
		own?.text !== its?.text &&
		(own === undefined || own.text !== undefined) &&
		(its === undefined || its.text !== undefined);
	return isOther && own
		? problemAt(
				own.site,
				t(
					'The file of "{0}" has a different initial-cluster-token, so the two members cannot join the same cluster.',
					who,
				),
			)
		: undefined;
}

function nameOf(pair: string): string {
	return pair.slice(0, pair.indexOf('='));
}

/** Number of URLs for the member's name; it can have several. */
function countOf({ pairs }: ListedMember, pair: string): number {
	return [...pairs].filter(each => nameOf(each) === nameOf(pair)).length;
}

function isSame(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
	return a.size === b.size && [...a].every(pair => b.has(pair));
}
