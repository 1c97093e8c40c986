import { stallStories } from '../servers/fault-matrix/stall-incidents.ts';
import { tellStories } from '../servers/fault-matrix/tell-stories.ts';

describe('stalls of etcd', function () {
	this.timeout(180_000);
	tellStories(stallStories);
});
