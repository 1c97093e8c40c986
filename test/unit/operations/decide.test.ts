import assert from 'node:assert/strict';
import type { MemberDisk } from '../../../src/model/disk-facts.ts';
import type { Assessment } from '../../../src/operations/recovery/assessment.ts';
import { decide } from '../../../src/operations/recovery/decide.ts';
import { parseHostsFile, withLost } from '../../../src/operations/recovery/hosts-file.ts';
import { isSound } from '../../../src/operations/recovery/method-plans.ts';

const members = ['a1', 'b2', 'c3'].map((id, index) => ({
	id,
	name: `cp-${index + 1}`,
	peerUrls: [`https://10.0.0.${index + 1}:2380`],
	clientUrls: [`https://10.0.0.${index + 1}:2379`],
	isLearner: false,
}));

/** The parts of a member's files that a decision uses. */
function diskOf(
	id: string,
	{ committed = 100, applied = 100, last = 100, uncommitted = [] as string[], known = members, createdAt = '' },
) {
	const disk = {
		document: id,
		memberId: id,
		clusterId: 'c1',
		database: {
			consistentIndex: applied,
			members: known,
			removedMembers: [],
			alarms: [],
			revision: 50,
			...(createdAt !== '' && { createdAt }),
		},
		log: {
			firstIndex: 1,
			lastIndex: last,
			lastTerm: 2,
			commitIndex: committed,
			uncommitted: {
				count: uncommitted.length,
				kept: uncommitted.map((key, index) => ({ index: committed + 1 + index, term: 2, request: 'put', keys: [key] })),
			},
		},
		damages: { count: 0, kept: [] },
		leftovers: [],
		unread: [],
		isMixed: false,
	};
	// No decision uses the omitted parts.
	return disk as unknown as MemberDisk;
}

function host(
	name: string,
	disk: MemberDisk | undefined,
	{ isRunning = false, hasLeader = false, version = '3.6.5' } = {},
): Assessment {
	const ssh = { name, destination: name, sudo: false };
	const look = {
		hostname: name,
		supervisor: 'static-pod',
		...(isRunning && { process: { pid: 1, argv: ['etcd'] } }),
		flags: {},
		version,
		tools: {},
		hasApiServer: false,
	} as const;
	const files = disk ? { disk } : { data: { files: [] } };
	return { host: { name, ssh }, look, certificates: [], ...(isRunning && { hasLeader }), ...files };
}

const gone = (name: string): Assessment => ({
	host: { name, memberName: name.replace('h', 'cp-'), ssh: { name, destination: name, sudo: false } },
	unreachable: 'No route to host',
});

const lost = (each: Assessment): Assessment => ({ ...each, host: { ...each.host, isLost: true } });
const kindsOf = (...hosts: Assessment[]) => decide(hosts).ways.map(({ kind }) => kind);

describe('The recovery decision', () => {
	it('is to start members that are down if that restores quorum', () => {
		const { ways, unknown } = decide([
			host('h1', diskOf('a1', {}), { isRunning: true }),
			host('h2', diskOf('b2', {})),
			lost(gone('h3')),
		]);
		assert.deepEqual(
			ways.map(({ kind, losses }) => [kind, losses.length > 0]),
			[
				['start', true],
				['force-new-cluster', true],
				['restore-snapshot', true],
			],
			'what a host has that was not reached is unknown, never nothing',
		);
		const all = [host('h1', diskOf('a1', {})), host('h2', diskOf('b2', {})), host('h3', diskOf('c3', {}))];
		assert.deepEqual([decide(all).ways[0]?.kind, decide(all).ways[0]?.losses], ['start', []]);
		assert.deepEqual(unknown, ['h3: No route to host']);
	});

	it('does not take a CORRUPT alarm for proof that the other member is right', () => {
		const alarms = [{ memberId: 'b2', alarm: 'CORRUPT' }];
		const [leader, blamed] = ['a1', 'b2'].map(id => diskOf(id, {}));
		Object.assign(blamed?.database ?? {}, { alarms });
		const { ways, choice } = decide([host('h1', leader), host('h2', blamed), gone('h3')]);
		assert.deepEqual([ways[0]?.kind, choice?.hosts], ['choose-source', ['h1', 'h2']]);
		const [alone] = decide([gone('h1'), host('h2', blamed), gone('h3')]).ways;
		assert.deepEqual([alone?.kind, alone?.from], ['force-new-cluster', 'h2']);
		assert.match(alone?.losses.join() ?? '', /h2 has a CORRUPT alarm, and no other copy confirms/);
	});

	it('starts from files with an error of a check that guards plans only if the user names them', () => {
		const disk = diskOf('a1', {});
		Object.assign(disk.database ?? {}, { confState: { voters: ['a1', 'b2', 'c3', 'd4'], learners: [] } });
		const first = host('h1', disk);
		const [way] = decide([first, gone('h2'), gone('h3')]).ways;
		assert.deepEqual(
			[way?.kind, way?.reasons],
			['choose-source', ['a1: raft counts d4, which is not in the member list.']],
		);
		const named = { ...first, host: { ...first.host, isSource: true } };
		assert.deepEqual(kindsOf(named, gone('h2'), gone('h3')), ['force-new-cluster']);
	});

	it('does not start a majority whose logs lack committed entries', () => {
		const latest = host('h3', diskOf('c3', { committed: 120, applied: 120, last: 120 }));
		const waysWith = (last: number) =>
			decide([host('h1', diskOf('a1', {})), host('h2', diskOf('b2', { last })), latest]).ways;
		assert.deepEqual([waysWith(100)[0]?.kind, waysWith(100)[0]?.from], ['force-new-cluster', 'h3']);
		assert.equal(waysWith(120)[0]?.kind, 'start');
	});

	it('believes a learner that has a leader only if no voter contradicts it', () => {
		const learner = { ...host('h4', undefined, { isRunning: true }), hasLeader: 'learner' as const };
		const firstWay = (isRunning: boolean) =>
			decide([host('h1', diskOf('a1', {}), { isRunning }), gone('h2'), gone('h3'), learner]).ways[0]?.kind;
		assert.equal(firstWay(false), 'replace');
		assert.equal(firstWay(true), 'force-new-cluster');
	});

	it('is to do nothing, or to replace a member, if a member has a leader', () => {
		const running = { isRunning: true, hasLeader: true };
		const both = [host('h1', diskOf('a1', {}), running), host('h2', diskOf('b2', {}), running)];
		assert.deepEqual(
			decide([...both, gone('h3')]).ways.map(({ kind }) => kind),
			['replace'],
		);
		const all = [...both, host('h3', diskOf('c3', {}), running)];
		assert.deepEqual(
			decide(all).ways.map(({ kind }) => kind),
			['none-needed'],
		);
		const torn = { ...diskOf('b2', { applied: 120 }), damages: { count: 1, kept: [] } };
		assert.equal(decide([host('h2', torn, running), gone('h1'), gone('h3')]).ways[0]?.kind, 'replace');
	});

	it('is to check connections if enough members run without a leader', () => {
		const running = { isRunning: true };
		const both = [host('h1', diskOf('a1', {}), running), host('h2', diskOf('b2', {}), running)];
		assert.deepEqual(
			decide([...both, lost(gone('h3'))]).ways.map(({ kind }) => kind),
			['connect', 'force-new-cluster', 'restore-snapshot'],
		);
	});

	describe('if a member lost its data and started a new cluster', () => {
		const alone = diskOf('a1', { committed: 300, applied: 300, last: 300, known: members.slice(0, 1) });
		const running = { isRunning: true, hasLeader: true };

		it('is to stop that cluster first, even if the others have quorum', () => {
			for (const other of [host('h3', diskOf('c3', {})), host('h3', diskOf('c3', {}), running)]) {
				const { ways } = decide([host('h1', alone, running), gone('h2'), other]);
				assert.deepEqual(
					ways.map(({ kind }) => kind),
					['stop-new-cluster'],
				);
				assert.match(ways[0]?.reasons.join(' ') ?? '', /^h1 lost its data, started a new, empty cluster/);
			}
		});

		it('then lists the writes to it, and starts with another member', () => {
			const stopped = { ...host('h1', alone), writes: { count: 2, kept: ['x', 'y'] } };
			const [way] = decide([stopped, gone('h2'), host('h3', diskOf('c3', {}))]).ways;
			assert.deepEqual([way?.kind, way?.from], ['force-new-cluster', 'h3']);
			assert.match(way?.losses.join(' ') ?? '', /only on cp-1, cp-2.*2 keys .* on h1.*new cluster on h1: x .*: y/);
		});

		it('detects it by the creation time of its Kubernetes if it has all members', () => {
			const [earlier, later] = ['2026-01-01T00:00:00Z', '2026-02-01T00:00:00Z'];
			const seen = [
				host('h1', diskOf('a1', { createdAt: later, committed: 200 }), running),
				host('h2', diskOf('b2', { createdAt: later, committed: 200 }), running),
				host('h3', diskOf('c3', { createdAt: earlier })),
			];
			assert.match(decide(seen).ways[0]?.reasons.join(' ') ?? '', /^h1 lost .* h2 lost/);
		});

		it('does not confuse it with a cluster that removed its other members', () => {
			const disk = diskOf('a1', { committed: 300, known: members.slice(0, 1) });
			const removed = { ...disk, database: { ...disk.database, removedMembers: ['b2', 'c3'] } };
			// Like `diskOf`, with one more part.
			const [way] = decide([host('h1', removed as MemberDisk), host('h3', diskOf('c3', {}))]).ways;
			assert.deepEqual([way?.kind, way?.from], ['start', undefined]);
		});
	});

	it('lists all log entries after the best commit index, and reports that a minority is incomplete', () => {
		const seen = decide([host('h1', diskOf('a1', { last: 102, uncommitted: ['x', 'y'] })), gone('h2'), gone('h3')]);
		const [way] = seen.ways;
		assert.equal(way?.from, 'h1');
		assert.deepEqual(
			seen.discarded.map(({ index, keys }) => [index, ...keys]),
			[
				[101, 'x'],
				[102, 'y'],
			],
		);
		assert.match(way?.losses.join(' ') ?? '', /Writes that.*only.*cp-2, cp-3.*Entry 101 of term 2: put x/);
		assert.ok(
			seen.unknown.includes('The files of a minority do not show which writes the other members acknowledged.'),
		);
	});

	it('reports entries that an unusable member committed after the best one', () => {
		const torn = { ...diskOf('b2', { committed: 120, applied: 120, last: 120 }), damages: { count: 1, kept: [] } };
		const [way] = decide([host('h1', diskOf('a1', {})), host('h2', torn), gone('h3')]).ways;
		assert.equal(way?.from, 'h1');
		assert.match(way?.losses.join(' ') ?? '', /Entries 101 to 120, which are committed on h2.*not known to be on h1/);
	});

	it('does not use a member whose log is truncated in an unusual way', () => {
		const end = { part: 'wal', file: 'a.wal', offset: 9, message: 'Cut.', atEnd: true } as const;
		const withEnd = (more: object) => ({ ...diskOf('b2', {}), damages: { count: 1, kept: [{ ...end, ...more }] } });
		const waysWith = (disk: MemberDisk) =>
			decide([host('h1', diskOf('a1', {})), host('h2', disk), lost(gone('h3'))]).ways.map(({ kind }) => kind);
		assert.deepEqual(waysWith(withEnd({})), ['start', 'force-new-cluster', 'restore-snapshot']);
		assert.deepEqual(waysWith(withEnd({ isCut: true })), ['force-new-cluster', 'restore-snapshot']);
		const [only] = decide([host('h2', withEnd({ isCut: true })), gone('h1'), gone('h3')]).ways;
		assert.match(only?.losses.join(' ') ?? '', /the end of the log of h2, which/);
	});

	it('does not start members whose database is older than their last raft snapshot', () => {
		const behind = (id: string, leftovers: readonly string[] = []): MemberDisk => {
			const disk = diskOf(id, { applied: 40 });
			return { ...disk, leftovers, ...(disk.log && { log: { ...disk.log, snapshotIndex: 0x50 } }) };
		};
		const first = host('h1', diskOf('a1', {}));
		const [way] = decide([first, host('h2', behind('b2')), host('h3', behind('c3'))]).ways;
		assert.deepEqual([way?.kind, way?.from], ['force-new-cluster', 'h1']);
		assert.match(way?.reasons.join() ?? '', /^1 of 3 voters has usable files/);
		const received = behind('b2', ['member/snap/0000000000000050.snap.db']);
		assert.equal(kindsOf(first, host('h2', received), host('h3', behind('c3')))[0], 'start');
	});

	it('does not start members whose log blames their data, and recovers from them only if etcd can read it', () => {
		const blamed = (name: string, id: string, kind: 'damaged' | 'rejected'): Assessment => {
			const seen = host(name, diskOf(id, { committed: 120, applied: 120, last: 120 }));
			const loggedFault = { kind, because: 'its data is wrong' };
			return 'look' in seen && seen.look ? { ...seen, look: { ...seen.look, loggedFault } } : seen;
		};
		const wayWith = (kind: 'damaged' | 'rejected') => {
			const [way] = decide([host('h1', diskOf('a1', {})), blamed('h2', 'b2', kind), blamed('h3', 'c3', kind)]).ways;
			return [way?.kind, way?.from];
		};
		assert.deepEqual(wayWith('damaged'), ['force-new-cluster', 'h1']);
		assert.deepEqual(wayWith('rejected'), ['force-new-cluster', 'h2']);
	});

	it('leaves a member whose log is truncated out of the plan that starts the others', () => {
		const cut = { part: 'wal', file: 'a.wal', offset: 9, message: 'Cut.', atEnd: true, isCut: true } as const;
		const truncated = { ...diskOf('c3', {}), damages: { count: 1, kept: [cut] } };
		const decision = decide([host('h1', diskOf('a1', {})), host('h2', diskOf('b2', {})), host('h3', truncated)]);
		assert.equal(decision.ways[0]?.kind, 'start');
		assert.deepEqual(
			['h1', 'h2', 'h3'].filter(name => isSound(name, decision)),
			['h1', 'h2'],
		);
	});

	it('does not count a local copy as a member that can start', () => {
		const copy: Assessment = { host: { name: 'h2', folder: '/copy' }, certificates: [], disk: diskOf('b2', {}) };
		const { ways, comparison } = decide([host('h1', diskOf('a1', {})), copy, gone('h3')]);
		assert.equal(ways[0]?.kind, 'force-new-cluster');
		assert.ok(comparison.hasMajority);
	});

	it('reports the number of entries that are not listed', () => {
		const disk = diskOf('a1', { last: 103, uncommitted: ['x'] });
		assert.ok(disk.log);
		const many = { ...disk, log: { ...disk.log, uncommitted: { ...disk.log.uncommitted, count: 3 } } };
		const [way] = decide([host('h1', many), gone('h2'), gone('h3')]).ways;
		assert.match(way?.losses.join(' ') ?? '', /2.*more entries.*the log of h1/);
	});

	it('warns about etcd versions that drop applied entries after the commit index', () => {
		const disk = diskOf('a1', { committed: 90, applied: 100, last: 100 });
		const lossesOn = (version: string) =>
			decide([host('h1', disk, { version }), gone('h2'), gone('h3')]).ways[0]?.losses ?? [];
		for (const version of ['3.4.30', '3.5.21', '3.6.0']) {
			assert.match(lossesOn(version).join(' '), /entries 91 to 100/, version);
		}
		for (const version of ['3.5.22', '3.6.1', '3.7.0']) {
			assert.doesNotMatch(lossesOn(version).join(' '), /forgets/, version);
		}
	});
});

describe('A member whose data is not known', () => {
	const first = host('h1', diskOf('a1', {}));
	const empty = (name: string) => host(name, undefined);

	it('holds back a restore until it is declared lost', () => {
		const hosts = [empty('h1'), empty('h2')];
		assert.deepEqual(kindsOf(...hosts, gone('h3')), ['read-hosts']);
		assert.match(decide([...hosts, gone('h3')]).withheld ?? '', /--lost h3$/);
		const [way] = decide([...hosts, lost(gone('h3'))]).ways;
		assert.deepEqual([way?.kind, way?.losses[1]], ['restore-snapshot', 'Not known: the data of h3 was not read.']);
	});

	it('holds back a new cluster only if its host responds', () => {
		assert.deepEqual(kindsOf(first, gone('h2'), gone('h3')), ['force-new-cluster']);
		for (const second of [
			{ ...gone('h2'), responds: true },
			{ ...empty('h2'), unread: 'I/O error' },
		]) {
			assert.deepEqual(kindsOf(first, second, gone('h3')), ['read-hosts']);
			assert.deepEqual(kindsOf(first, lost(second), gone('h3')), ['force-new-cluster']);
		}
	});

	it('no longer holds anything back if a copy of its files is added', () => {
		const copy: Assessment = { host: { name: 'copy', folder: '/copy' }, certificates: [], disk: diskOf('b2', {}) };
		const denied = { ...gone('h2'), responds: true };
		assert.deepEqual(kindsOf(first, denied, copy, empty('cp-3')), ['force-new-cluster', 'restore-snapshot']);
	});

	it('is still used if it is declared lost and can be read', () => {
		assert.equal(kindsOf(first, lost(host('h2', diskOf('b2', {}))), gone('h3'))[0], 'start');
	});

	it('is found in --initial-cluster if no database has a member list', () => {
		const flags = { name: 'a', 'initial-cluster': 'a=http://a:2380,b=http://b:2380' };
		const wiped = { ...empty('h1'), look: { hostname: 'a', supervisor: 'systemd', flags, tools: {} } } as Assessment;
		const { ways, unlisted } = decide([wiped]);
		assert.deepEqual([ways[0]?.kind, unlisted.map(({ name }) => name)], ['read-hosts', ['b']]);
	});

	it('is not replaced by a second entry for another member', () => {
		const twice = host('again', { ...diskOf('a1', {}), document: 'again' });
		assert.deepEqual(kindsOf(first, twice), ['force-new-cluster']);
	});
});

describe('A voter that is not in the hosts file', () => {
	const answering = (hasLeader: boolean, isRunning = false): Assessment => ({
		...host('h1', diskOf('a1', {}), { isRunning }),
		answers: [{ name: 'cp-2', url: 'https://10.0.0.2:2379', from: 'h1', hasLeader }],
	});

	it('prevents every recovery if it has a leader', () => {
		assert.deepEqual(kindsOf(answering(true, true)), ['none-needed']);
	});

	it('counts as running if it answers, and must be read before its data is discarded', () => {
		assert.equal(kindsOf(answering(false, true))[0], 'connect');
		assert.deepEqual(kindsOf(answering(false)), ['read-hosts']);
	});

	it('must be stopped by hand, also if it is lost or its files are in a folder', () => {
		const copy: Assessment = { host: { name: 'copy', folder: '/copy' }, certificates: [], disk: diskOf('b2', {}) };
		const named: Assessment = { host: { name: 'cp-3', isLost: true }, unreachable: 'Lost.' };
		const { unlisted, unread } = decide([host('h1', diskOf('a1', {})), copy, named]);
		assert.deepEqual([unlisted.map(({ name }) => name), unread], [['cp-2', 'cp-3'], []]);
	});
});

describe('A damaged database without a member list', () => {
	it('is not that of a removed member, and does not hide the list of another', () => {
		const damages = { count: 1, kept: [{ part: 'database', file: 'db', offset: 0, message: '' }] } as const;
		const damaged = { ...diskOf('b2', { known: [], committed: 120, applied: 120, last: 120 }), damages };
		const { ranking, ways } = decide([host('h1', diskOf('a1', {})), host('h2', damaged), gone('h3')]);
		assert.deepEqual(
			ranking[1]?.rank.obstacles.map(({ kind }) => kind),
			['members-unknown', 'damaged'],
		);
		assert.deepEqual([ways[0]?.kind, ways[0]?.from], ['force-new-cluster', 'h1']);
	});
});

describe('hosts.json', () => {
	it('and the command line declare hosts and members lost', () => {
		const file = parseHostsFile('[{"host": "a"}, {"host": "b"}, {"name": "c", "lost": true}]', 'hosts.json');
		assert.deepEqual(
			withLost(file, ['b', 'd']).hosts.map(({ name, isLost }) => `${name} ${isLost}`),
			['a undefined', 'b true', 'c true', 'd true'],
		);
	});

	it('supports all fields of etcd-recovery and separates secrets', () => {
		const { hosts, secrets } = parseHostsFile(
			JSON.stringify([
				{
					name: 'vm1',
					member_name: 'cp-1',
					host: '10.0.0.1',
					username: 'ubuntu',
					password: 'p',
					private_key: '/k',
					passphrase: 'q',
					backedup_manifest: '/root/etcd.yaml',
				},
				{ name: 'copy', folder: '/backup/cp-2' },
				{ folder: '/backup/cp-3/' },
			]),
			'hosts.json',
		);
		assert.deepEqual(hosts, [
			{
				name: 'vm1',
				memberName: 'cp-1',
				ssh: { name: 'vm1', destination: '10.0.0.1', user: 'ubuntu', identityFile: '/k', sudo: true },
				manifestBackup: '/root/etcd.yaml',
			},
			{ name: 'copy', folder: '/backup/cp-2' },
			{ name: 'cp-3', folder: '/backup/cp-3/' },
		]);
		assert.deepEqual(secrets, { vm1: { password: 'p', passphrase: 'q' }, copy: {}, 'cp-3': {} });
	});

	it('is rejected with the invalid entry', () => {
		const refusal = (value: unknown) => {
			try {
				parseHostsFile(JSON.stringify(value), 'hosts.json');
				return '';
			} catch (error) {
				return error instanceof Error ? error.message : '';
			}
		};
		assert.match(refusal({}), /hosts.*list/);
		assert.match(refusal([{ host: 'a' }, { name: 'x' }]), /host 2: a host.*name/);
		assert.match(refusal([{ host: '-oProxyCommand=x' }]), /a host must have a simple name/);
		assert.match(refusal([{ name: 'a', host: '-x' }]), /"-x" is not a valid address/);
		assert.match(refusal([{ host: 'a' }, { host: 'a' }]), /two hosts have the name a/);
		assert.match(refusal([{ name: '../x', host: 'a' }]), /a host must have a simple name/);
	});
});
