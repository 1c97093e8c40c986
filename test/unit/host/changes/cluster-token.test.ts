import assert from 'node:assert/strict';
import { omitLostToken } from '../../../../src/host/changes/cluster-token.ts';

describe('The masked token of a cluster in an earlier file', () => {
	const lines = [
		'ETCD_INITIAL_CLUSTER_TOKEN="__removed__"',
		'initial-cluster-token: __removed__',
		'    - --initial-cluster-token=__removed__',
		'  --initial-cluster-token __removed__ \\',
	];
	for (const line of lines) {
		it(`is left out if the file has lost it: ${line.trim()}`, () => {
			assert.equal(omitLostToken(`above\n${line}\nbelow\n`, 'above\n'), 'above\nbelow\n');
		});
	}

	it('stays if the file still has a token', () => {
		assert.equal(omitLostToken(`${lines[0]}\n`, 'export ETCD_INITIAL_CLUSTER_TOKEN=__removed__\n'), undefined);
	});

	it('stays if its line ends a command, or has another flag', () => {
		assert.equal(omitLostToken('ExecStart=etcd \\\n  --initial-cluster-token=__removed__\nUser=etcd\n', ''), undefined);
		assert.equal(omitLostToken('  --initial-cluster-token=__removed__ --name=a \\\n', ''), undefined);
	});
});
