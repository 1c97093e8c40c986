import assert from 'node:assert/strict';
import { leadSources } from '../../../../src/app/leads/sources/index.ts';
import { describingChanges } from '../../../../src/app/states/add-changes.ts';
import { toChangeEntry, toChangeItem } from '../../../../src/app/states/change-words.ts';
import { atOnce } from '../../../../src/base/at-once.ts';

function find(about, item, ...contents) {
	const [before, after] = contents.map((content, index) => content && { ...item, writtenAt: index, content });
	const difference = { ...about, before, after, item: after ?? before, since: 0 };
	return atOnce(describingChanges([difference], {}, leadSources))[0];
}

const say = (about, item, before, after) => toChangeEntry(find(about, item, before, after), 0).text;
const host = { source: 'hosts', node: 'cp-1' };
const web = { name: 'web', object: { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web' } };

describe('The sentence of a change', () => {
	const [old, added] = ['INPUT -j DROP', 'OUTPUT -j DROP'];
	for (const [name, before, after, sentence] of [
		['firewall', { blocking: [old] }, { blocking: [old, added] }, `The firewall on cp-1 now blocks packets (${added})`],
		['firewall', { blocking: [old] }, { blocking: [] }, `The firewall on cp-1 no longer blocks packets (${old})`],
		['routes', { '10.244.1.0/24': '10.0.0.2' }, {}, 'cp-1 lost the route to 10.244.1.0/24 (10.0.0.2)'],
		['network', { addresses: ['10.0.0.1'] }, { addresses: ['10.0.0.1', '10.0.0.9'] }, 'cp-1 got the address 10.0.0.9'],
		['memory', { swap: [] }, { swap: ['/swapfile'] }, 'Swap on cp-1 was turned on (/swapfile)'],
		['mounts', { '/data': '/data' }, { '/data': '/' }, 'The mount of /data on cp-1 changed from /data to /'],
		['kernel', { 'vm.swappiness': '0' }, { 'vm.swappiness': '9' }, 'Kernel parameters on cp-1, vm.swappiness 0 → 9'],
		[
			'/a.crt',
			{ matchesKey: true },
			{ matchesKey: false },
			'/a.crt on cp-1, the certificate no longer matches its key',
		],
		['/a.key', {}, { isEmpty: true }, '/a.key on cp-1, the file is now empty'],
	]) {
		it(`of a host: ${sentence}`, () => assert.equal(say(host, { name }, before, after), sentence));
	}

	for (const [name, before, after, sentence] of [
		['1f', { name: 'm1' }, undefined, 'etcd member m1 was removed'],
		['authentication', { enabled: false }, { enabled: true }, 'etcd authentication was turned on'],
		['authentication', { authRevision: 3 }, { authRevision: 5 }, 'etcd users or roles were changed'],
	]) {
		it(`of etcd: ${sentence}`, () => assert.equal(say({ source: 'members' }, { name }, before, after), sentence));
	}

	for (const [before, after, words] of [
		[{}, { paused: true }, 'set paused to true'],
		[{ minReadySeconds: 5 }, {}, 'removed minReadySeconds (was 5)'],
		[{}, { args: ['-v'] }, 'added -v to args'],
		[{ args: ['-v'] }, {}, 'removed -v from args'],
		[{}, { token: '(removed 2)' }, 'set token to (hidden)'],
	]) {
		it(`of an object: ${words}`, () => {
			assert.equal(say({ source: 'objects' }, web, { spec: before }, { spec: after }), `Deployment shop/web, ${words}`);
		});
	}

	it('names only the last writer of several fields, unless one write has changed them', () => {
		const change = find({ source: 'objects' }, { ...web, by: 'helm' }, { spec: {} }, { spec: { a: 1, b: 2 } });
		assert.match(toChangeItem(change, 0).text, /^\d\d:\d\d, last by helm: /);
		assert.match(toChangeEntry(change, 0).text, /\(last by helm\)$/);
		const { before, after } = change.difference;
		const once = { ...change.difference, before: { ...before, generation: 4 }, after: { ...after, generation: 5 } };
		assert.match(toChangeItem({ ...change, difference: once }, 0).text, /^\d\d:\d\d, helm: /);
	});

	it('has at most one colon beside its time', () => {
		const change = find(
			{ source: 'objects' },
			{ ...web, by: 'kubectl-patch' },
			{ spec: {} },
			{ spec: { paused: true } },
		);
		assert.equal(toChangeEntry(change, 0).text, 'Deployment shop/web, set paused to true (by kubectl-patch)');
		const { text, fields } = toChangeItem(change, 0);
		assert.match(text, /^\d\d:\d\d, kubectl-patch: Deployment shop\/web, set paused to true$/);
		assert.deepEqual(fields, [{ field: 'paused', after: 'true' }]);
	});
});
