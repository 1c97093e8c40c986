import assert from 'node:assert/strict';
import { terminalHost } from '../../../src/cli/terminal.ts';

describe('Work in a terminal', () => {
	it('does not swallow Ctrl-C after it is done', () => {
		const before = process.listenerCount('SIGINT');
		const host = terminalHost();
		assert.equal(process.listenerCount('SIGINT'), before + 1);
		host.done();
		assert.equal(process.listenerCount('SIGINT'), before);
	});
});
