import { t } from '../../base/localize.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { manualCause } from '../../engine/cause.ts';
import { explainPodError } from '../../logs/explain.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import { manual } from '../../model/action.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { stallsOf } from '../../kubernetes/analysis/workloads/stalls.ts';
import { onObject, shortName } from '../../kubernetes/steps/object-steps.ts';
import { installationOf } from '../../procedures/find-installation.ts';

/** A quote is part of the first line of a report. */
const maxLength = 300;

/** A pod does not start because a volume cannot be attached or mounted, and no other cause knows why. It explains a known error, and quotes any other. */
export default manualCause({
	id: 'kubernetes/volume-not-mounted',
	title: 'Volume cannot be mounted',
	needs: ['pods', 'now'],
	uses: dependencyFacts,
	acceptsPartial: true,
	explains: dependentChecks,
	isFallback: true,
	*find(facts, findings) {
		const stuck = findings.filter(({ check }) => check === 'kubernetes/pod-stuck-creating');
		const byPod = Map.groupBy(
			stuck.flatMap(finding => (finding.pods ?? []).map(name => ({ finding, name }))),
			({ finding: { subject }, name }) => `${subject.kind === 'object' && subject.namespace}/${name}`,
		);
		const stalls = stallsOf(facts).filter(
			({ stage, pod }) => (stage === 'volume' || stage === 'mount-timeout') && byPod.has(shortName(pod)),
		);
		const explained = stalls.map(stall => ({ ...stall, known: explainPodError(stall.message) }));
		for (const [because, all] of Map.groupBy(
			explained,
			({ message, known }) => known?.because ?? explainMount(message),
		)) {
			const known = all[0]?.known;
			const pods = all.map(({ pod }) => pod);
			const [first] = pods;
			if (!first) {
				continue;
			}
			const own = pods.flatMap(pod => byPod.get(shortName(pod)) ?? []).map(({ finding }) => finding);
			const { findings: following, workloads, links } = dependentsOf(facts, findings, pods);
			const text = t(
				'Check that the storage exists, and that the node {0} can reach it and has its client. Do not delete the claim: it has the data.',
				nodeNameOf(first) ?? '',
			);
			yield {
				about: workloadsInWords(workloads),
				effect: t('{0} cannot start', workloadsInWords(workloads)),
				because,
				evidence: known ? [quoteLine(withoutSecretsIn(known.line)), ...links] : links,
				action: known?.steps(installationOf(facts)) ?? [manual(text, { calls: [onObject('describe', first)] })],
				impact: 'workloads',
				layer: 'workloads',
				explains: [...new Set([...own, ...following])],
				followsFrom: other =>
					other.id !== 'kubernetes/volume-not-mounted' && own.every(each => other.findings.includes(each)),
			};
		}
	},
});

/** The kubelet adds the mount command, its arguments and its output. Source: Kubernetes, mount-utils */
function explainMount(message: string): string {
	const [, waiting] = /unmounted volumes=\[([^\]]{1,300})\]/.exec(message) ?? [];
	if (waiting !== undefined && /timed out waiting|timeout expired|deadline exceeded/.test(message)) {
		return t('the kubelet times out while mounting the volumes {0}', waiting.replaceAll(' ', ', '));
	}
	const [head = '', output = ''] = message.split(/\bOutput: /, 2);
	const [start = '', volume] = /^.{0,80}? for volume "([^"]{1,253})" ?:? ?/.exec(head) ?? [];
	const said = output.replace(/^Running scope as unit:? \S+/, '').trim();
	const error = wholeMessage(
		withoutSecretsIn(said || head.slice(start.length).split('Mounting command:', 1).join('').trim()),
		maxLength,
	);
	return volume === undefined
		? t('a volume cannot be mounted: {0}', error)
		: t('the volume {0} cannot be mounted: {1}', volume, error);
}
