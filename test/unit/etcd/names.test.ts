import assert from 'node:assert/strict';
import { siteOf } from '../../../src/app/nodes/step-sites.ts';
import { stepMember } from '../../../src/etcd/analysis/votes.ts';

describe('The name of a member in a step', () => {
	const nameAt = (endpoint: string, memberName = '') => stepMember({ endpoint, memberName }).name;

	it('is its host if only an endpoint with a usual port is known', () => {
		assert.equal(nameAt('https://10.0.0.1:2379'), '10.0.0.1');
		assert.equal(nameAt('http://e4.example.com:2380'), 'e4.example.com');
	});

	it('keeps a port that can tell the members of one host apart', () => {
		assert.equal(nameAt('http://10.0.0.1:22379'), '10.0.0.1:22379');
		assert.equal(nameAt('http://127.0.0.1:2379'), '127.0.0.1:2379');
	});

	it('is not taken for the name of its Node if it is only a host', () => {
		const nodeOf = (memberName: string) => {
			const members = [stepMember({ endpoint: 'https://10.0.0.1:2379', memberName })];
			return siteOf({ kind: 'manual', text: '', members }, {}).targets[0].node;
		};
		assert.deepEqual([nodeOf(''), nodeOf('cp1')], ['NODE', 'cp1']);
	});

	it('is its own name if that is known', () => {
		assert.equal(nameAt('http://10.0.0.1:2379', 'e1:2379'), 'e1:2379');
	});
});
