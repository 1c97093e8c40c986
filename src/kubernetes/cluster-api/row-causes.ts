import { severities, type Severity } from '../../model/finding.ts';
import { referenceOf, type KubeObject } from '../../model/kubernetes.ts';
import { defaultPatience, effectAt, sentenceOf, severityOf } from './blockers/blocker.ts';
import { needsControllers, walk } from './blockers/walk.ts';
import type { FleetFacts } from './fleet.ts';
import { staleNote } from './providers.ts';
import type { RowCause, Tone } from './row.ts';

const tones: Readonly<Record<Severity, Tone>> = { error: 'bad', warning: 'warning', info: 'info' };

/** What a diagnosis with the default settings names for this Cluster. */
export function causesOf(cluster: KubeObject, facts: FleetFacts): RowCause[] {
	const { blockers, stopped } = walk(cluster, facts);
	const causes = stopped.map((each): RowCause => ({
		message: staleNote(each),
		tone: 'bad',
		object: referenceOf(each),
	}));
	const own = blockers.filter(each => stopped.length === 0 || !needsControllers(each));
	for (const severity of severities) {
		for (const blocker of own.filter(each => severityOf(each, facts.now, defaultPatience) === severity)) {
			const message = sentenceOf({ ...blocker, effect: effectAt(blocker, severity) });
			causes.push({ message, tone: tones[severity], object: referenceOf(blocker.object) });
		}
	}
	return causes;
}
