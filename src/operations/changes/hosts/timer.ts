import * as v from 'valibot';
import { yamlObjectOf } from '../../../host/etcd-setup.ts';
import { readGraceSeconds } from '../../../host/pod-restart.ts';
import { startLimitMs } from './start-progress.ts';

/** Quorum default: for the other components to follow, and the diagnosis. */
const reserveSeconds = 290;
/** A probe that allows more is a mistake, and must not keep the old file away. Quorum default. */
const longestProbeSeconds = 3600;

/** The defaults are those of Kubernetes. */
const probe = v.object({
	initialDelaySeconds: v.fallback(v.number(), 0),
	periodSeconds: v.fallback(v.number(), 10),
	failureThreshold: v.fallback(v.number(), 3),
});
const pod = v.object({ spec: v.object({ containers: v.array(v.object({ startupProbe: v.nullish(probe) })) }) });

/** How long a host waits for the confirmation. `texts` are its files, of which some can be manifests. */
export function chooseTimerSeconds(texts: readonly string[]): number {
	const probes = texts.flatMap(text => {
		const parsed = v.safeParse(pod, yamlObjectOf(text));
		return parsed.success ? parsed.output.spec.containers.flatMap(({ startupProbe }) => startupProbe ?? []) : [];
	});
	const allowed = probes.map(each => each.initialDelaySeconds + each.periodSeconds * each.failureThreshold || 0);
	const startSeconds = Math.min(Math.max(startLimitMs / 1000, ...allowed), longestProbeSeconds);
	// The old process gets its grace period from the kubelet, or after that from the script.
	return 2 * readGraceSeconds(texts) + startSeconds + reserveSeconds;
}
