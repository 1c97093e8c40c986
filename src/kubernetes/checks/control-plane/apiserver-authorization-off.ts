import { t } from '../../../base/localize.ts';
import { isMasked } from '../../../base/masks.ts';
import { judgeApiServer } from '../../../config/analysis/open-access.ts';
import { check } from '../../../engine/check.ts';
import type { Sample } from '../../../model/facts.ts';
import { itemsOf, type KubeObject } from '../../../model/kubernetes.ts';
import { requireAuthorization } from '../../../procedures/access-remedies.ts';
import { controlPlanePods, flagsOf } from '../../analysis/pods.ts';
import { called, flagAnchor, problemWith } from '../../analysis/problem.ts';

/**
 * Without --authorization-mode, or with AlwaysAllow in it, every user and every pod has full access. If the API server is
 * not a pod, or reads its authorizers from a file, its metrics show that since Kubernetes 1.30.
 */
export default check({
	id: 'kubernetes/apiserver-authorization-off',
	title: 'API server authorizes every request',
	remedy: requireAuthorization,
	severity: 'error',
	needs: ['pods'],
	uses: ['apiServerMetrics'],
	acceptsPartial: 'kube-system',
	*run({ pods, apiServerMetrics = [] }) {
		const servers = controlPlanePods(pods.objects, 'kube-apiserver').filter(showsAllFlags);
		const problems = servers.flatMap(pod => {
			const open = judgeApiServer(flagsOf(pod));
			const anchor = flagAnchor('kube-apiserver', 'authorization-mode');
			return open
				? problemWith(pod, t('{0}: {1}', called(pod), open.message), { anchor, severity: open.severity })
				: [];
		});
		yield* problems;
		const decisions = apiServerMetrics.filter(({ name }) => name === 'apiserver_authorization_decisions_total');
		if (problems.length === 0 && decisions.some(isOfAlwaysAllow)) {
			yield {
				message: t('The metrics of the API server show that its authorizer AlwaysAllow has allowed requests.'),
				subject: { kind: 'cluster' },
			};
		} else if (servers.length === 0 && decisions.length === 0) {
			yield { notApplicable: t('No {0} pods found.', 'kube-apiserver') };
		}
	},
});

function isOfAlwaysAllow({ labels, value }: Sample): boolean {
	return labels['type'] === 'AlwaysAllow' && value > 0;
}

/** A collector can mask a whole word, a variable can stand for a flag, and a flag can lack its dashes. */
function showsAllFlags(pod: KubeObject): boolean {
	const words = ['command', 'args'].flatMap(key => itemsOf(pod, 'spec', 'containers', 0, key)).map(String);
	const others = words.filter(word => !word.startsWith('-'));
	return !others.some(word => isMasked(word) || /^\$|^\W*authorization-/.test(word));
}
