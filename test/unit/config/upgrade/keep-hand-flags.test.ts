import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { applyEdits, editsOf } from '../../../../src/config/parse/index.ts';
import { findOwnCluster } from '../../../../src/config/recipes/own-cluster.ts';
import { keepHandFlags, type NodeFlag } from '../../../../src/config/upgrade/keep-hand-flags.ts';
import { cluster, fileOf } from '../editor/file-of.ts';

const all = ['cp-1', 'cp-2', 'cp-3'];
const flag = (component: string, name: string, value: string, hosts = all) => ({ component, name, value, hosts });
const ofApiServer = (name: string, value: string, hosts = all) => flag('kube-apiserver', name, value, hosts);

function keep(flags: readonly NodeFlag[], text = cluster('v1beta4')) {
	const file = fileOf(text);
	const { fix, added, refusals } = keepHandFlags(flags, all.length, findOwnCluster(file));
	return { added, refusals, after: fix && parse(applyEdits(text, editsOf(fix, file))) };
}

describe('Flags that were added by hand', () => {
	const ofThree = [
		flag('kube-scheduler', 'v', '2'),
		flag('etcd', 'quota-backend-bytes', '4294967296'),
		ofApiServer('profiling', 'false'),
	];

	it('go to the extraArgs of their components', () => {
		const { added, refusals, after } = keep(
			ofThree,
			cluster(
				'v1beta4',
				'etcd:',
				'  local:',
				'    dataDir: /d',
				'apiServer:',
				'  extraArgs:',
				'  - name: v',
				'    value: "1"',
			),
		);
		assert.deepEqual([added, refusals], [['--v', '--quota-backend-bytes', '--profiling'], []]);
		assert.deepEqual(after.scheduler, { extraArgs: [{ name: 'v', value: '2' }] });
		assert.deepEqual(after.etcd.local, {
			dataDir: '/d',
			extraArgs: [{ name: 'quota-backend-bytes', value: '4294967296' }],
		});
		assert.deepEqual(after.apiServer.extraArgs, [
			{ name: 'v', value: '1' },
			{ name: 'profiling', value: 'false' },
		]);
	});

	it('become maps in v1beta3', () => {
		const { after } = keep(ofThree, cluster('v1beta3', 'apiServer: {}'));
		assert.deepEqual(
			[after.scheduler, after.etcd.local, after.apiServer].map(({ extraArgs }) => extraArgs),
			[{ v: '2' }, { 'quota-backend-bytes': '4294967296' }, { profiling: 'false' }],
		);
	});

	it('can be repeated, except in v1beta3', () => {
		const repeated = ['https://a.test', 'https://b.test'].map(url => ofApiServer('service-account-issuer', url));
		assert.equal(keep(repeated).after.apiServer.extraArgs.length, 2);
		assert.equal(keep(repeated, cluster('v1beta3')).after, undefined);
	});

	for (const [what, flags, reason] of [
		['differ between nodes', [ofApiServer('v', '2', ['cp-1']), ofApiServer('v', '4', ['cp-2', 'cp-3'])], /differs/],
		['some nodes lack', [ofApiServer('v', '2', ['cp-1', 'cp-3'])], /only on cp-1, cp-3/],
		['have the address of a node', [ofApiServer('bind-address', '192.0.2.1')], /kubeadm patch/],
		['name a file for etcd', [flag('etcd', 'wal-dir', '/mnt/wal')], /kubeadm patch/],
		['would make a new cluster at each start', [flag('etcd', 'force-new-cluster', 'true')], /one start/],
		['have a secret', [flag('etcd', 'discovery-proxy', 'https://me:hunter2@proxy.test')], /secret/],
	] as const) {
		it(`are not added if they ${what}`, () => {
			const { added, refusals } = keep([...flags, ofApiServer('profiling', 'false')]);
			assert.deepEqual(added, ['--profiling']);
			assert.equal(refusals.length, 1);
			assert.match(refusals[0], reason);
			assert.doesNotMatch(refusals[0], /hunter2/);
		});
	}

	it('do not replace a value of the file', () => {
		const text = cluster('v1beta3', 'apiServer:', '  extraArgs:', '    v: "1"');
		const { after, refusals } = keep([ofApiServer('v', '2')], text);
		assert.equal(after, undefined);
		assert.match(refusals.join(), /already in apiServer\.extraArgs/);
	});
});
