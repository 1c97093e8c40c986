import { memberStories } from './incidents.ts';
import { tellStories } from './tell-stories.ts';

describe('incidents of members', function () {
	this.timeout(180_000);
	tellStories(memberStories, '@release');
});
