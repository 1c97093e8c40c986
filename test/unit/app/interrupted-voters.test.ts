import assert from 'node:assert/strict';
import { leadSources } from '../../../src/app/leads/sources/index.ts';
import { findSuspect } from '../../../src/app/leads/suspect-setting.ts';
import { explain } from '../../../src/engine/explain.ts';
import { addSuspects } from '../../../src/engine/suspects.ts';
import { votesOf } from '../../../src/etcd/analysis/votes.ts';
import { findComponent, judgeRecorded } from '../../support/judged-drills.ts';

/** A model of a stopped member, on a recording in which it worked. */
function stopMember(facts, name: string) {
	for (const reply of [...facts.statuses, ...facts.statusesLater, ...facts.memberLists, ...facts.linearizableReads]) {
		if (reply.memberName === name) {
			delete reply.answer;
			reply.silence = { stage: 'tcp', message: 'connect ECONNREFUSED' };
		}
	}
}

function copyManifest(facts) {
	const { one } = findComponent(facts, 'cp3', 'etcd');
	one.manifests.push('/etc/kubernetes/manifests/etcd.yaml.bak');
	one.process.flags = { ...one.flags, 'snapshot-count': '7' };
}

/** The waits and interruptions of a cause, with their members. */
function listGuards({ causes }, id: string): string[] {
	return causes
		.find(({ cause }) => cause === id)
		.steps.filter(({ kind, effect }) => kind === 'wait' || effect)
		.map(({ kind, effect = kind, members = [] }) => [effect, ...members.map(({ name }) => name)].join(' '));
}

describe('A step on a host that restarts a working voter', () => {
	const cases = [
		{ id: 'host/endpoint-unreachable', recording: 'nodes/etcd-scheme' },
		{ id: 'host/manifest-copied', recording: 'nodes/healthy', edit: copyManifest },
	];
	for (const { id, recording, edit } of cases) {
		it(`waits only if another voter is down (${id})`, () => {
			assert.deepEqual(listGuards(judgeRecorded(recording, edit), id), ['interrupts cp3']);
			const atLimit = judgeRecorded(recording, facts => {
				edit?.(facts);
				stopMember(facts, 'cp1');
			});
			assert.deepEqual(listGuards(atLimit, id), ['wait cp1', 'interrupts cp3']);
			assert.equal(atLimit.causes[0].cause, 'etcd/member-down');
		});
	}

	it('waits for one host before it changes the next', () => {
		const judged = judgeRecorded('nodes/healthy', facts => {
			copyManifest(facts);
			facts.hosts.unshift(
				JSON.parse(JSON.stringify(facts.hosts.at(-1)).replaceAll('cp3', 'cp2').replaceAll('10.77.0.13', '10.77.0.12')),
			);
		});
		assert.deepEqual(listGuards(judged, 'host/manifest-copied'), ['interrupts cp2', 'wait', 'interrupts cp3']);
	});
});

describe('The correction of a suspect setting of etcd', () => {
	it('interrupts the member only while it may vote', () => {
		const { facts, causes } = judgeRecorded('kubeadm-8-028/ssh');
		// A model: the single member gets the peers of another recording of the same fault.
		const withPeers = JSON.stringify(judgeRecorded('nodes/etcd-scheme').facts).replaceAll('"cp3"', '"cp-1"');
		const { statuses, memberLists } = JSON.parse(withPeers);
		const known = { ...facts, statuses, memberLists, statusesLater: [], metrics: [] };
		const listInterrupted = (seen = known) =>
			findSuspect(structuredClone(seen), { ...causes[0], action: '' }, leadSources).interrupts.map(({ name }) => name);
		assert.deepEqual(listInterrupted(), ['cp-1']);
		const unasked = { ...known, health: [], statuses: statuses.filter(({ memberName }) => memberName !== 'cp-1') };
		assert.equal(votesOf(unasked).find(({ name }) => name === 'cp-1').state, 'unknown');
		assert.deepEqual(listInterrupted(unasked), ['cp-1']);
		stopMember(known, 'cp-1');
		assert.deepEqual(listInterrupted(), []);
	});

	it('is guarded like any other restart', () => {
		const { report } = judgeRecorded('nodes/etcd-scheme', facts => stopMember(facts, 'cp1'));
		const id = 'host/endpoint-unreachable';
		report.causes.find(({ cause }) => cause === id).steps = [{ kind: 'manual', text: 'Read the log.' }];
		const suspect = { evidence: '', advice: 'Edit.', interrupts: report.votes.filter(({ name }) => name === 'cp3') };
		const advised = addSuspects(report, explain(report), ({ cause }) => (cause === id ? suspect : undefined));
		assert.deepEqual(listGuards(explain(advised), id), ['wait cp1', 'interrupts cp3']);
	});
});
