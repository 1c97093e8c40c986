import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { isStarted, knownCurrentMembers, labelOfMember, subjectOfMember } from '../../analysis/cluster.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation, composed, onlyIf, renderRemedy, unlessManaged } from '../../../procedures/remedy.ts';
import { howToRemove } from '../../../procedures/member-remedies.ts';

/** etcd's default for --name. */
const defaultName = 'default';

const sameName = composed(
	'Give each member a unique name.',
	onlyIf('Continue only if one of them is left from a restore, and save a snapshot first.', howToRemove),
);

/** Commands and logs identify members by name. With duplicate names, the wrong member can be removed. */
export default check({
	id: 'etcd/member-name-ambiguous',
	title: 'Member name is duplicated or the default',
	remedy: byInstallation({
		usual: unlessManaged(
			'Set a unique --name for each member, and use the same name in --initial-cluster.',
			'This installation names each member after its node, so give each node a unique name.',
		),
		statefulSet: 'Set a unique --name for each member, and use the same name in --initial-cluster.',
	}),
	needsRestart: true,
	// Source: etcd's log "it isn't recommended to use default name" and its panic "two member with same name found".
	severity: 'warning',
	needs: ['memberLists'],
	helps: ['statuses'],
	*run(facts, _params, at) {
		const members = (yield* knownCurrentMembers(facts)).filter(isStarted);
		if (members.length === 1) {
			yield { notApplicable: t('A single member does not need a unique name.') };
			return;
		}
		for (const [name, [first, ...others]] of Map.groupBy(members, member => member.name)) {
			if (first && others.length > 0) {
				const ids = [first, ...others].map(({ id }) => id).join(', ');
				yield {
					message: t('Members {0} have the same name, "{1}".', ids, name),
					remedy: renderRemedy(sameName, at),
					severity: 'error',
					subject: { kind: 'cluster' },
					anchor: etcdFlagAnchor(['name', 'initial-cluster'], { memberName: name }),
				};
			} else if (first && name === defaultName) {
				yield {
					message: t('{0} uses the default member name.', labelOfMember(first)),
					subject: subjectOfMember(first),
					anchor: etcdFlagAnchor(['name', 'initial-cluster'], { memberName: name }),
				};
			}
		}
	},
});
