import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { memberRefutations } from '../../../../src/causes/etcd/refutations.ts';
import { restart } from '../../../../src/etcd/steps/steps.ts';
import { manual } from '../../../../src/model/action.ts';
import { parseRecording } from '../../../../src/report/recording.ts';
import {
	answering,
	each,
	endpoints,
	except,
	factsOf,
	ids,
	memberListOf,
	memberOf,
	metricsOf,
	now,
	samplesOf,
	silent,
	statusOf,
} from '../../../support/facts.ts';
import { labelled, restarted } from '../../../support/metrics-page.ts';
import { readRecording } from '../../../support/recordings.ts';

const members = ids.map((memberId, index) => ({ memberId, memberName: `m${index}`, endpoint: endpoints[index] }));
const [m0, m1] = members;
const statuses = each(index => statusOf(index));

const isRefuted = (reliesOn, overrides = {}, steps = []) =>
	memberRefutations.some(refutes => refutes({ proposed: { reliesOn }, steps, findings: [] }, factsOf(overrides), []));

const hostOf = (flags, more = {}) => ({
	name: 'host',
	state: { components: [{ component: 'etcd', flags: { name: 'm1' }, process: { flags } }], ...more },
});

function listCauses(facts) {
	const { report } = judgeRun({ facts, gaps: {} }, { name: '' }, { settings: defaultSettings, only: [] }, now);
	return explain(report).causes;
}

describe('A cause is refuted', () => {
	it('if a member that it calls silent responds', () => {
		assert.ok(isRefuted({ silent: [m1] }));
		const metrics = except(factsOf().metrics, 1, silent(1));
		assert.ok(!isRefuted({ silent: [m1] }, { statuses: except(statuses, 1, silent(1)), metrics }));
	});

	it('if it combines answers of two lives of a process', () => {
		const metrics = each(index => metricsOf(samplesOf(), samplesOf(index === 1 ? restarted : {}), index));
		assert.deepEqual(
			[isRefuted({ oneLife: [m0] }, { metrics }), isRefuted({ oneLife: [m1] }, { metrics })],
			[false, true],
		);
	});

	it('if it compares members of two clusters', () => {
		assert.ok(!isRefuted({ oneCluster: members }));
		const foreign = answering(1, statusOf(1, { clusterId: 'abc' }));
		assert.ok(isRefuted({ oneCluster: members }, { statuses: except(statuses, 1, foreign) }));
		const twins = {
			statuses: each(() => statusOf(0)),
			memberLists: each(index => memberListOf({ members: [memberOf(index, { id: ids[0] })] })),
		};
		assert.ok(isRefuted({ oneCluster: members }, twins));
	});

	it('if members that it calls apart hear each other', () => {
		const page = (index, bytes) => [
			...samplesOf(),
			...ids
				.filter(id => id !== ids[index])
				.map(From => labelled('etcd_network_peer_received_bytes_total', { From }, bytes)),
		];
		const receiving = bytes => ({ metrics: each(index => metricsOf(page(index, 0), page(index, bytes), index)) });
		const cut = [[ids[0], ids[1]]];
		assert.deepEqual([isRefuted({ cut }, receiving(9000)), isRefuted({ cut }, receiving(0))], [true, false]);
	});

	it('if its durations were measured on a host that is short of CPU', () => {
		const onHost = cpu => isRefuted({ enoughCpu: [m1] }, { hosts: [hostOf({}, { cpu })] });
		assert.ok(onHost({ cores: 2, load: 14, waitPercent: 90 }));
		assert.ok(!onHost({ cores: 16, load: 14, waitPercent: 90 }));
		assert.ok(!onHost({ cores: 2, load: 14, waitPercent: 3 }), 'Those tasks wait for a disk.');
		const askedFrom = cpu => isRefuted({ enoughCpu: [{ endpoint: endpoints[0] }] }, { hosts: [hostOf({}, { cpu })] });
		assert.ok(askedFrom({ cores: 2, load: 14, waitPercent: 90 }), 'The requests to other members start there, too.');
		assert.ok(!askedFrom({ cores: 16, load: 14, waitPercent: 90 }));
	});

	it('if its cure sets a flag to the value that is in effect', () => {
		const set = flag => restart([{ id: ids[1], name: 'm1', endpoint: endpoints[1] }], { setFlags: [flag] });
		const steps = [manual('Look first.'), set('--listen-peer-urls=http://a:1')];
		const running = flags => isRefuted({}, { hosts: [hostOf(flags)] }, steps);
		assert.ok(running({ 'listen-peer-urls': 'http://a:1' }));
		assert.ok(!running({ 'listen-peer-urls': 'https://a:1' }));
		assert.ok(!running({ 'listen-peer-urls': 'http://a:1', 'config-file': '/etc/etcd.yaml' }));
		assert.ok(isRefuted({}, {}, [set(`--advertise-client-urls=${endpoints[1]}`)]));
		assert.ok(isRefuted({}, {}, [set(`--quota-backend-bytes=${2 * 1024 ** 3}`)]));
		assert.ok(!isRefuted({}, {}, [set(`--quota-backend-bytes=${4 * 1024 ** 3}`)]));
	});
});

describe('Entries of the member list from before a restore', () => {
	it('are no reason to change the client URLs of their successors', () => {
		const listed = [0, 1, 2].flatMap(index => [memberOf(index), memberOf(index, { id: `dead${index}` })]);
		assert.deepEqual(
			listCauses(factsOf({ memberLists: each(() => memberListOf({ members: listed })) })).map(({ cause }) => cause),
			['etcd/members-left-from-restore'],
		);
	});
});

// These are models: each test changes a recording of real members.
describe('Slow members', () => {
	const read = name => structuredClone(parseRecording(readRecording(`etcd/${name}`)).facts);

	it('are short of CPU, and not far apart, if they are late with requests that need no peer', () => {
		const facts = read('follower-network-250ms');
		facts.pauses.forEach(({ answer }) => (answer.silencesMs = Array(12).fill(150)));
		const [cause, ...others] = listCauses(facts);
		assert.deepEqual([cause.cause, others], ['etcd/member-starved', []]);
		assert.match(cause.evidence.join(' '), /was late with 12 requests that need no disk and no peer/);
	});

	it('are not far apart if only the read of the leader is slow, which those of its followers include', () => {
		const slowLeader = tookMs => {
			const facts = read('all-network-600ms');
			facts.linearizableReads.forEach(({ answer, memberId }) => {
				const isLeader = facts.statuses.some(status => status.answer.leaderId === memberId);
				answer.tookMs = isLeader ? 1500 : tookMs;
			});
			return listCauses(facts).find(({ cause }) => cause === 'etcd/slow-network')?.because;
		};
		assert.equal(slowLeader(20), undefined);
		assert.match(slowLeader(1400), /between m0, m1 and m2/);
	});

	const withReads = facts => {
		const [, { answer }] = facts.metrics;
		const add = (name, value, labels = {}) => {
			const sample = answer.second.find(one => one.name === name && one.labels.grpc_method === labels.grpc_method);
			if (sample) sample.value += value;
			else answer.second.push({ name, labels, value });
		};
		add('etcd_network_client_grpc_sent_bytes_total', 1e9);
		add('process_cpu_seconds_total', 2);
		add('grpc_server_handled_total', 100, { grpc_code: 'OK', grpc_method: 'Range', grpc_type: 'unary' });
		return facts;
	};

	it('come after the load that exhausts them, which alone is no cause', () => {
		const causes = listCauses(withReads(read('busy-expired-lease-and-leader-paused'))).map(({ cause }) => cause);
		assert.deepEqual(
			causes.filter(cause => cause !== 'etcd/client-rejected'),
			['etcd/client-overload', 'etcd/member-pauses'],
		);
		assert.deepEqual(listCauses(withReads(read('healthy-busy-machine'))), []);
	});
});
