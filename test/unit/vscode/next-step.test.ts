import assert from 'node:assert/strict';
import { NoResponseError } from '../../../src/app/kubernetes/diagnose.ts';
import { ExpectedError } from '../../../src/base/errors.ts';
import { setFrontEnd } from '../../../src/base/front-end.ts';
import { ProbeError } from '../../../src/net/request-failure.ts';
import { findNextAction } from '../../../src/vscode/ui/next-step.ts';

const clusterOfKind = kind => ({ key: 'prod', name: 'prod', access: { kind } });

describe('An error that the user can act on', () => {
	afterEach(() => setFrontEnd('commandLine'));

	it('names a command on the command line, and has a button instead in the editor', () => {
		assert.match(new NoResponseError('Refused.').message, /quorum diagnose --ssh/);
		setFrontEnd('editor');
		const error = new NoResponseError('Refused.');
		assert.equal(error.message, 'The API server is not responding. Refused.');
		assert.deepEqual(findNextAction(error, clusterOfKind('context')), {
			title: 'Check the Nodes…',
			command: 'quorum.checkNodes',
			args: ['prod'],
		});
	});

	it('leads to the credentials of a connection or of a context', () => {
		const error = new ExpectedError('', { next: 'edit-connection' });
		assert.equal(findNextAction(error, clusterOfKind('connection'))?.command, 'quorum.editConnection');
		assert.equal(findNextAction(error, clusterOfKind('context'))?.command, 'quorum.chooseEtcdCertificates');
	});

	it('offers a diagnosis if a member does not respond, or a plan is refused', () => {
		const failed = { command: 'quorum.browseKeys', args: [] };
		assert.equal(findNextAction(new ProbeError('tcp', 'refused'), undefined, failed)?.command, 'quorum.diagnoseEtcd');
		assert.equal(findNextAction(new ExpectedError('No quorum.'))?.command, 'quorum.diagnoseEtcd');
	});

	it('offers to start again only if the user can answer differently, and never after a bug', () => {
		const [asking, given] = [[], ['prod']].map(args => ({ command: 'quorum.openBackup', args }));
		assert.deepEqual(findNextAction(new ExpectedError(''), undefined, asking), { title: 'Try Again', ...asking });
		assert.equal(findNextAction(new ExpectedError(''), undefined, given), undefined);
		assert.equal(findNextAction(new Error(''), undefined, asking), undefined);
	});
});
