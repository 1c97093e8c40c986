import { manualCause } from '../../../engine/cause.ts';
import { loadsOf } from '../../../etcd/analysis/client-load.ts';
import { explainLoad, loadEffects } from './client-overload.ts';

/** A fifth of the load that is a fault by itself. Quorum default. */
const heavy = 0.2;

/** What has piled up does not make a member slow before it reaches its limit. */
const working = ['reads', 'events', 'writes', 'requests', 'signIns', 'expiries'];

/** A member has become slow under a load that a larger machine would handle. */
export default manualCause({
	id: 'etcd/client-busy',
	title: 'Member cannot keep up with the client load',
	needs: ['metrics'],
	uses: ['apiServerMetrics'],
	explains: loadEffects,
	isFallback: true,
	*find(facts, findings) {
		// A moderate load is no reason for a process to pause.
		const symptoms = findings.filter(({ check, severity }) => severity !== 'info' && check !== 'etcd/heartbeats-late');
		for (const load of loadsOf(facts.metrics).filter(({ kind, level }) => level >= heavy && working.includes(kind))) {
			yield explainLoad([{ ...load, effect: undefined }], [], symptoms, facts);
		}
	},
});
