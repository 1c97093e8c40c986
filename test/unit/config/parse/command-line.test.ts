import assert from 'node:assert/strict';
import { flagValues, readCommandLine } from '../../../../src/config/parse/command-line.ts';

describe('readCommandLine', () => {
	it('does not use the next word as the value of a boolean flag', () => {
		const words = ['--client-cert-auth', 'true', '--data-dir', '/var/lib/etcd', '--name', '--metrics=basic'];
		assert.deepEqual(flagValues('etcd', words), {
			'client-cert-auth': 'true',
			'data-dir': '/var/lib/etcd',
			name: '--metrics=basic',
		});
		assert.deepEqual(readCommandLine('etcd', words).others, [1]);
	});

	it('treats underscores as dashes, and supports negative numbers and unknown flags', () => {
		assert.deepEqual(flagValues('kubelet', ['--oom_score_adj', '-999', '--new-switch', '--new', 'x']), {
			'oom-score-adj': '-999',
			'new-switch': 'true',
			new: 'x',
		});
	});

	it('has no value for a last flag that needs one', () => {
		assert.deepEqual(flagValues('etcd', ['--name']), {});
	});
});
