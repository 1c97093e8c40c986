import { addressStories } from './address-incidents.ts';
import { clientStories } from './client-incidents.ts';
import { tellStories } from './tell-stories.ts';

describe('incidents of clients and addresses', function () {
	this.timeout(180_000);
	describe('@release', () => tellStories(clientStories));
	tellStories(addressStories, '@release');
});
