import { stories } from './incidents.ts';
import { tellStories } from './tell-stories.ts';

/**
 * Incidents from public reports and from operation, on real clusters in two variants. The first line must say why, and the
 * actions must cure it without a loss: with Quorum's plans in the first variant, and with etcdctl in the second.
 */
describe('incidents', function () {
	this.timeout(180_000);
	tellStories(stories);
});
