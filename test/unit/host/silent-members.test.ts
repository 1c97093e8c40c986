import assert from 'node:assert/strict';
import { findComponent, judgeRecorded } from '../../support/judged-drills.ts';

const judge = (name, edit?) => judgeRecorded(`servers/${name}`, edit);
const listIds = ({ causes }) => causes.map(({ cause }) => cause);

describe('Peer ports that differ from the stored member list', () => {
	const id = 'host/peer-url-not-served';
	const judgeWith = edit =>
		listIds(judge('host-peer-url-not-served', facts => edit(findComponent(facts, 'etcd-1', 'etcd'))));
	const listen = ({ state }, pid) => state.listeners.push({ address: '10.78.0.11', port: 2380, pid });

	it('are the cause, also if only the scheme differs', () => {
		const useTls = host => {
			host.one.flags['listen-peer-urls'] = 'https://10.78.0.11:2380';
			listen(host, host.one.process.pid);
		};
		assert.ok(judgeWith(useTls).includes(id));
	});

	it('are no cause if a member was not read', () => {
		assert.ok(!listIds(judge('host-peer-url-not-served', facts => facts.hosts.pop())).includes(id));
	});

	const exceptions = {
		'is behind a proxy': host => listen(host, 9999),
		'has not been restarted': host => listen(host, host.one.process.pid),
		'has a file that is newer than its process': ({ one }) => (one.process.startedAt -= 3_600_000),
		'is behind a NAT': ({ state }) =>
			state.etcdData.members.forEach(each => (each.peerUrls = ['http://203.0.113.7:2380'])),
		'has no readable list': ({ state }) => delete state.etcdData.members,
	};
	for (const [name, edit] of Object.entries(exceptions)) {
		it(`are no cause if one member ${name}`, () => assert.ok(!judgeWith(edit).includes(id)));
	}
});

describe('The open files of etcd', () => {
	const judgeWith = (host, count) =>
		judge(
			'host-connections-used-up',
			facts => (findComponent(facts, host, 'etcd').one.process.openFiles.count = count),
		);

	it('are no cause below the reserve, nor for a member that responds', () => {
		assert.ok(!listIds(judgeWith('etcd-1', 100)).includes('host/connections-used-up'));
		assert.doesNotMatch(judgeWith('etcd-2', 200).text, /200 of/);
	});
});

describe('A check of a host that lacks its fact', () => {
	const removals = {
		'peer-url-not-served': ({ state }) => delete state.etcdData.members,
		'connections-used-up': ({ one }) => delete one.process.openFiles,
	};
	for (const [name, remove] of Object.entries(removals)) {
		it(`is unknown (${name})`, () => {
			const { report } = judge(`host-${name}`, facts =>
				facts.hosts.forEach(host => remove(findComponent(facts, host.name, 'etcd'))),
			);
			assert.equal(report.verdicts.find(({ check }) => check === `host/${name}`).verdict.kind, 'unknown');
		});
	}
});

describe('The log of a member', () => {
	it('gives the error of a panic that its last line leaves out', () => {
		assert.match(judge('wal-directory-is-mounted').causes[0].because, /\/var\/lib\/etcd\/wal: device or resource busy/);
	});

	it('says why the certificate of a peer is refused', () => {
		assert.match(judge('peers-behind-nat').causes[0].evidence.join(), /"10\.78\.0\.213" does not match/);
	});
});

describe('A kubelet that cannot report', () => {
	it('explains the DNS servers and the Services of its node', () => {
		const result = judge('worker-renamed');
		assert.deepEqual(listIds(result), ['host/node-renamed']);
		assert.doesNotMatch(result.text, /^error/m);
	});
});
