import { dataStories } from './data-incidents.ts';
import { sizeStories } from './size-incidents.ts';
import { spaceStories } from './space-incidents.ts';
import { tellStories } from './tell-stories.ts';

describe('incidents of data and space', function () {
	this.timeout(180_000);
	// A wrong step would lose data here, so CI also follows the steps without a plan.
	tellStories(dataStories);
	tellStories([...spaceStories, ...sizeStories], '@release');
});
