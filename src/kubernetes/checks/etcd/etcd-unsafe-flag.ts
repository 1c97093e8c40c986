import { check } from '../../../engine/check.ts';
import { flagsOf } from '../../analysis/pods.ts';
import { called, flagAnchor, problemWith } from '../../analysis/problem.ts';
import { podsWithFlags } from '../../analysis/seen-pods.ts';
import { t } from '../../../base/localize.ts';
import { booleanFlag } from '../../../model/flags.ts';
import { inManifest } from '../../../procedures/node-remedies.ts';

const unsafe: readonly string[] = ['unsafe-no-fsync', 'force-new-cluster'];

/** With these flags, a crash can lose data, or a restart removes the member from its cluster. */
export default check({
	id: 'kubernetes/etcd-unsafe-flag',
	title: 'etcd runs with an unsafe flag',
	remedy: inManifest(
		'Remove the flag from the manifest on the node. Change one node at a time, and only while the cluster tolerates a failure.',
		'Remove the flag.',
	),
	severity: 'error',
	needs: ['pods'],
	acceptsPartial: true,
	*run({ pods }) {
		for (const pod of yield* podsWithFlags(pods.objects, 'etcd')) {
			const flags = flagsOf(pod);
			const members = flags['name'] === undefined ? [] : [flags['name']];
			for (const flag of unsafe.filter(each => booleanFlag(flags, each))) {
				yield problemWith(pod, t('{0} runs with --{1}.', called(pod), flag), {
					anchor: flagAnchor('etcd', flag),
					proposal: { component: 'etcd', members, remove: [flag] },
				});
			}
		}
	},
});
