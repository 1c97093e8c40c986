import { etcdFlagAnchor, etcdImage } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers, ofCluster } from '../../analysis/cluster.ts';
import { driftOf, type Drift } from '../../analysis/drift.ts';
import { quotaOf } from '../../../model/members.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** The file was changed but not applied, or the node was changed manually. The next restart or upgrade applies the file. */
export default check({
	id: 'etcd/file-differs',
	title: 'Configuration file does not match the running etcd',
	remedy: 'Correct the file, or apply it to the members.',
	needsRestart: true,
	severity: 'info',
	isHygiene: true,
	needs: ['statuses', 'manifests'],
	helps: ['memberLists', 'metrics'],
	*run(facts) {
		const specs = facts.manifests.filter(({ component }) => component === 'etcd');
		if (specs.length === 0) {
			yield { notApplicable: t('No file in the workspace configures etcd.') };
			return;
		}
		const members = yield* knownCurrentMembers(facts);
		for (const reply of yield* answered(ofCluster(facts.statuses, facts.statuses), 'statuses')) {
			const member = members.find(({ id }) => id === reply.answer.memberId);
			const quotaBytes = quotaOf(reply, facts.metrics);
			const running = {
				status: reply.answer,
				...(member && { member }),
				...(quotaBytes !== undefined && { quotaBytes }),
			};
			const own = specs.filter(({ memberName }) => memberName !== undefined && memberName === reply.memberName);
			const ofAll = specs.filter(({ memberName }) => memberName === undefined);
			// A file for all members is used only if it is the only one: of several, the one for this cluster is not known.
			const meant = own.length > 0 ? own : ofAll.length === 1 ? ofAll : [];
			for (const drift of meant.flatMap(spec => driftOf(spec, running))) {
				yield {
					message: messageOf(drift, labelOf(reply)),
					subject: subjectOf(reply),
					anchor: drift.flag === undefined ? etcdImage(reply) : etcdFlagAnchor([drift.flag], reply),
				};
			}
		}
	},
});

function messageOf({ flag, inFile, running }: Drift, label: string): string {
	return flag === undefined
		? t('{0} runs etcd {1}, but the file specifies {2}.', label, running, inFile)
		: t('{0} runs with --{1}={2}, but the file specifies {3}.', label, flag, running, inFile);
}
