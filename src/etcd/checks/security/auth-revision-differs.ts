import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared } from '../../analysis/cluster.ts';
import { t } from '../../../base/localize.ts';
import { composed, onlyIf } from '../../../procedures/remedy.ts';
import { howToReplace } from '../../../procedures/member-remedies.ts';

/** Members with different users and roles give different permissions. Requests fail with "revision of auth store is old". */
export default check({
	id: 'etcd/auth-revision-differs',
	title: 'Authentication state differs between members',
	remedy: composed(
		'Restart the member that lags behind, but only while the cluster tolerates a failure.',
		onlyIf('Continue only if the difference remains.', howToReplace),
	),
	severity: 'error',
	needs: ['authentication'],
	helps: ['statuses', 'memberLists'],
	*run({ authentication, ...about }) {
		const answers = yield* compared(authentication, 'authentication', about);
		const states = Map.groupBy(answers, ({ answer }) => `${answer.authRevision} ${answer.enabled}`);
		if (states.size > 1) {
			const each = [...states.values()].flatMap(([first, ...others]) =>
				first
					? [
							sentenceOf(
								[first, ...others].map(reply => reply.memberName ?? reply.endpoint),
								first.answer,
							),
						]
					: [],
			);
			yield {
				message: t('The authentication state differs: {0}.', each.join('; ')),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['auth-token']),
			};
		}
	},
});

function sentenceOf(
	names: readonly string[],
	{ enabled, authRevision }: { enabled: boolean; authRevision: number },
): string {
	return enabled
		? t('{0}: enabled, revision {1}', names.join(', '), authRevision)
		: t('{0}: disabled, revision {1}', names.join(', '), authRevision);
}
