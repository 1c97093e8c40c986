import assert from 'node:assert/strict';
import { nameVariables } from '../../../../src/app/nodes/flag-variables.ts';
import { memberRefutations } from '../../../../src/causes/etcd/refutations.ts';
import { start } from '../../../../src/etcd/steps/steps.ts';
import { explainLog } from '../../../../src/logs/explain.ts';
import { identify } from '../../../../src/model/members.ts';
import { describeNameMismatch } from '../../../../src/net/socket.ts';
import { answering, each, except, memberListOf, memberOf, now, statusOf } from '../../../support/facts.ts';
import { at, endedLast, judge, seen, startedAt } from '../../../support/history-facts.ts';

const refusal = { stage: 'tcp', message: 'connect ECONNREFUSED' } as const;
const refused = [1, 2, 3].map(n => ({ endpoint: `http://10.0.0.${n}:2379`, memberName: `e${n}`, silence: refusal }));
const allRefuse = {
	statuses: refused,
	statusesLater: [],
	memberLists: refused,
	linearizableReads: refused,
	metrics: refused,
	peerConnections: [],
};

/** A model: a host with only a service of etcd, which listens for clients at `address`. */
function hostWith(n: number, address: string) {
	const etcd = {
		component: 'etcd',
		supervisor: 'service',
		manifests: [],
		paths: [],
		flags: { name: `e${n}` },
		process: { pid: 7, startedAt: at(-3600), flags: {}, isStopped: false },
	};
	const text = `ETCD_NAME=e${n}\nETCD_LISTEN_CLIENT_URLS=http://${address}:2379\n`;
	const empty = ['oomKills', 'swaps', 'disks', 'certificates', 'kubeconfigs', 'names', 'unread'].map(key => [key, []]);
	return {
		name: `e${n}`,
		state: {
			...Object.fromEntries(empty),
			now,
			isRoot: true,
			hostname: `e${n}`,
			distribution: 'etcd',
			addresses: [`10.0.0.${n}`],
			listeners: [{ address, port: 2379, pid: 7, program: 'etcd' }],
			components: [etcd],
			files: [{ path: '/etc/default/etcd', use: 'etcd-config', text, modifiedAt: at(-7200) }],
		},
	};
}

const onLoopback = [1, 2, 3].map(n => hostWith(n, '127.0.0.1'));
const peerConnections = [1, 2, 3].map(n => ({
	endpoint: `http://10.0.0.${n}:2380`,
	answer: { status: 200, clusterId: 'abc' },
}));

describe('A closed client port', () => {
	it('means that etcd is not running if nothing shows that it runs', () => {
		assert.match(judge(allRefuse).line, /etcd is not running at any of the 3 endpoints/);
	});

	it('is a wrong listen address if the host has the process', () => {
		const { line, ids, causes } = judge({ ...allRefuse, hosts: onLoopback });
		assert.match(line, /^Reads and writes fail because etcd runs on e1, e2 and e3, but does not listen at/);
		assert.deepEqual(ids, ['etcd/client-port-silent']);
		assert.match(causes[0].evidence[0], /listens at 127\.0\.0\.1:2379/);
		assert.doesNotMatch(causes[0].action, /recover/);
	});

	it('is a firewall if the process listens there', () => {
		const hosts = [1, 2, 3].map(n => hostWith(n, '0.0.0.0'));
		assert.match(judge({ ...allRefuse, hosts }).causes[0].action, /Check the firewall/);
	});

	it('leads to the hosts if the peer ports respond', () => {
		const { line, ids, causes } = judge({ ...allRefuse, peerConnections });
		assert.match(line, /etcd runs on e1, e2 and e3, but its client URL refuses connections/);
		assert.deepEqual(ids, ['etcd/client-port-silent']);
		assert.match(causes[0].action, /quorum diagnose --ssh 10\.0\.0\.1 10\.0\.0\.2 10\.0\.0\.3/);
	});

	it('leaves a stopped member among running ones to its own cause', () => {
		const { causes } = judge({ ...allRefuse, peerConnections: peerConnections.slice(0, 2) });
		assert.deepEqual(causes.map(({ because }) => because).sort(), [
			'e3 is not running',
			'etcd runs on e1 and e2, but its client URL refuses connections',
		]);
	});

	it('refutes a cause that takes a running member to be stopped, unless it has ended since', () => {
		const candidate = { proposed: { reliesOn: { stopped: [refused[0]] } }, steps: [] };
		const isRefuted = facts => memberRefutations.some(refutation => refutation(candidate, facts, []));
		const sightings = ['responds', 'closed'].map((contact, index) => ({ at: at(index), contact }));
		const presence = [{ endpoint: refused[0].endpoint, answer: { sightings } }];
		assert.equal(isRefuted({ ...allRefuse, peerConnections }), true);
		assert.equal(isRefuted({ ...allRefuse, peerConnections, presence }), false);
	});
});

describe('A member that crashes', () => {
	const ends = [0, 2, 4, 6, 8, 9].map((second, index) => [second, index % 2 ? 'closed' : 'silent'] as const);
	const old = startedAt([-3600, -3600, -3600]);

	it('is not said to have never started, and has one row', () => {
		const third = { endpoint: 'http://10.0.0.9:2379', silence: refusal };
		const added = { ...memberOf(2), name: '', clientUrls: [], peerUrls: ['http://10.0.0.9:2380'] };
		const list = { ...memberListOf(), members: [memberOf(0), memberOf(1), added] };
		const { answer } = seen({ 2: ends })[2];
		const { line, causes, report } = judge(
			identify({
				statuses: except(each(statusOf), 2, third),
				memberLists: [answering(0, list)],
				linearizableReads: except(endedLast(old).linearizableReads, 2, third),
				metrics: except(endedLast(old).metrics, 2, third),
				presence: [{ endpoint: third.endpoint, answer }],
				peerConnections: [],
			}),
		);
		assert.match(line, /^The new member \S+ exits at each start, and has never joined/);
		assert.match(causes[0].action, /quorum diagnose --ssh 10\.0\.0\.9.*On 10\.0\.0\.9, set/s);
		assert.equal(report.members.length, 3);
	});

	it('has lost its vote in the first line', () => {
		const { line } = judge({ ...endedLast(old), presence: seen({ 2: ends }) });
		assert.equal(line, 'm2 keeps crashing. The cluster is up, but one more failure loses quorum.');
	});

	it('is not simply started again', () => {
		const { causes } = judge(endedLast(startedAt([-60, -60, -60], [0, 0, 6])));
		assert.match(causes[0].action, /Starting it does not fix the crash/);
	});
});

describe('The words of a report', () => {
	it('name the variable of a flag if the host has it', () => {
		const step = start([{ id: '1', name: 'e1', endpoint: '' }], '', { setFlags: ['--listen-client-urls=a'] });
		assert.match(nameVariables(step, { hosts: onLoopback }).text, /Set `ETCD_LISTEN_CLIENT_URLS=a` there/);
		assert.equal(nameVariables(step, { hosts: onLoopback.slice(1) }).text, step.text);
	});

	it('quote the error that a panic leaves out', () => {
		const msg = 'failed to recover v3 backend from snapshot';
		const lines = [JSON.stringify({ level: 'panic', msg, error: 'no such snapshot' }), `panic: ${msg}`];
		assert.match(explainLog(lines, 'etcd', 'etcd').reasons[0].line, /no such snapshot/);
	});

	it('list the names of a certificate without addresses', () => {
		assert.match(describeNameMismatch('10.0.0.3', { subject: {}, subjectaltname: 'DNS:e3' }), /list: DNS:e3$/);
	});
});
