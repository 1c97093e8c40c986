import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { LogReason } from '../../logs/explain.ts';
import { manual } from '../../model/action.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { explainLastRun } from '../analysis/last-log.ts';
import { agentOf } from '../analysis/machine.ts';

/** The kubelet refuses a pod once. Any other failure it logs at each attempt. */
const refusal = /Pod admission denied|Failed to admit pod|Predicate failed on Pod/;
const failedAttempt = /Error syncing pod/;
/** These only follow an error, or the start of the node. */
const waiting = /BackOff|context canceled|network is not ready/;
/** A static pod also runs if the kubelet cannot report it to the API server. */
const ofReport = /\b(?:status_manager|mirror_client|event)\.go:|mirror pod/;
const attempts = 3;
const longestError = 160;

/** A pod that was not started has no log of its own, but the kubelet says why. */
export function reasonOfKubelet(one: HostComponent, state: HostState): LogReason | undefined {
	const agent = agentOf(state);
	if (one.supervisor !== 'static-pod' || one.process || !agent?.log) {
		return undefined;
	}
	const names = [`/${one.component}-${state.nodeName ?? state.hostname}`, ...one.manifests];
	const lines = agent.log.lines.filter(line => names.some(name => line.includes(name)) && !ofReport.test(line));
	const { reasons } = explainLastRun({ ...agent, log: { ...agent.log, lines } }, state);
	return reasons.find(({ isSymptom, target }) => !isSymptom && target !== 'api-server') ?? verdictIn(lines, one);
}

/** The last word of the kubelet on a pod, if no rule knows it. */
function verdictIn(lines: readonly string[], { component, log }: HostComponent): LogReason | undefined {
	const all = lines.filter(line => refusal.test(line) || failedAttempt.test(line));
	// The kubelet also delays a container whose program could not be started. Its log stays empty.
	const isDelayed = /CrashLoopBackOff/.test(all.at(-1) ?? '') && !log?.lines.length;
	const verdicts = isDelayed ? all.filter(line => !waiting.test(line)) : all;
	const line = verdicts.at(-1) ?? '';
	const error = errorIn(line);
	const base = { id: 'kubelet/pod-not-started', layer: 'setup', line } as const;
	if (refusal.test(line)) {
		const isTooLarge = /res: |Insufficient|OutOf|enough resource/.test(line);
		const text = isTooLarge
			? t('Check the resource requests in the manifest. The node does not have that much.')
			: t('Fix the error that it logs.');
		const because = t('the kubelet does not admit the pod of {0}: {1}', component, error);
		return { ...base, because, path: isTooLarge ? 'requests:' : undefined, steps: () => [manual(text)] };
	}
	if (waiting.test(line) || verdicts.filter(each => errorIn(each) === error).length < (isDelayed ? 1 : attempts)) {
		return undefined;
	}
	const because = t('the kubelet cannot start the pod of {0}: {1}', component, error);
	const path = /(?<![\w.-])\/[\w./-]+|(?<=exec: ")[^"]+/.exec(error)?.[0];
	return { ...base, because, path, steps: () => [manual(t('Fix the error that it logs.'))] };
}

/** The last links of the error in a line, without the IDs that differ between attempts. */
function errorIn(line: string): string {
	const [, error = line] = /\b(?:err|message)="((?:[^"\\]|\\.)*)/.exec(line) ?? [];
	const links = error.replace(/ \([^()]{40,400}\)|[\da-f]{32,}|\\|: unknown[\\"]*$/g, '').split(': ');
	const first = links.findIndex((_, index) => links.slice(index).join(': ').length <= longestError);
	return wholeMessage(links.slice(first).join(': ')).replace(/^([^"]*)"$/, '$1');
}
