// These are models: the tests change the facts of recordings of the kubeadm lab.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { allChecks } from '../../../src/app/checks-for.ts';
import { provedPart } from '../../../src/engine/proved-part.ts';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { findingsOf } from '../../../src/engine/report.ts';

function judge(name: string, change = (_facts): unknown => undefined) {
	const file = join(import.meta.dirname, '../../recordings/lab', `${name}.json.gz`);
	const recording = JSON.parse(JSON.parse(gunzipSync(readFileSync(file)).toString())['recording.json']);
	change(recording.facts);
	return replay(JSON.stringify(recording), { settings: defaultSettings, only: [] }).report;
}

const actionsIn = report =>
	explain(report)
		.causes.map(({ action }) => action)
		.join('\n');
const findingsFor = (report, check: string) => findingsOf(report).filter(finding => finding.check === check);

describe('A member that has lost its data', () => {
	it('is replaced only while the others have quorum', () => {
		assert.match(actionsIn(judge('data-lost')), /member remove/);
		const report = judge('data-lost', facts => {
			for (const reply of Object.values(facts).filter(Array.isArray).flat()) {
				if (reply.memberName === 'cp3' && reply.answer) {
					delete reply.answer;
					reply.silence = { stage: 'tcp', message: 'connect ECONNREFUSED' };
				}
			}
		});
		const { action } = report.causes.find(({ cause }) => cause === 'kubernetes/etcd-exits');
		assert.doesNotMatch(action, /member (?:remove|add)|\bmv |Stop etcd/);
	});
});

describe('An early report', () => {
	it('has no fallback cause while the members may be electing a leader', () => {
		const report = judge('peer-port-blocked');
		assert.deepEqual(
			explain(report).causes.map(({ cause, isFallback }) => [cause, isFallback]),
			[['etcd/peer-link-broken', true]],
		);
		assert.equal(provedPart(report, allChecks), undefined);
	});

	it('has a fallback cause if too few members respond for an election', () => {
		assert.equal(provedPart(judge('majority-stopped'), allChecks)?.causes[0].cause, 'etcd/member-down');
	});
});

describe('A boolean flag of an etcd pod', () => {
	const withFlag = (name: string, value: string) =>
		judge('apiserver-flag', ({ pods }) => {
			const [container] = pods.objects.find(({ metadata }) => metadata.name === 'etcd-cp1').spec.containers;
			container.command = [...container.command.filter(word => !word.startsWith(`--${name}=`)), `--${name}=${value}`];
		});

	for (const [value, isOn] of Object.entries({ True: true, 1: true, t: true, FALSE: false, 0: false })) {
		it(`is ${isOn ? 'on' : 'off'} with ${value}`, () => {
			const count = (flag, check) => findingsFor(withFlag(flag, value), check).length;
			assert.equal(count('client-cert-auth', 'kubernetes/etcd-client-auth-off'), isOn ? 0 : 1);
			assert.equal(count('force-new-cluster', 'kubernetes/etcd-unsafe-flag'), isOn ? 1 : 0);
		});
	}
});

describe('Client certificates for 12 hours', () => {
	const checksAfter = (minutes: number) => {
		const report = judge('apiserver-flag', ({ now, kubernetesCertificates, ownCertificates }) => {
			const from = now - minutes * 60_000;
			const dates = { notBefore: new Date(from).toJSON(), notAfter: new Date(from + 12 * 3_600_000).toJSON() };
			Object.assign(kubernetesCertificates.client, dates);
			Object.assign(ownCertificates.find(({ use }) => use === 'client').certificate, dates);
		});
		return findingsOf(report)
			.filter(({ check }) => check.includes('expire'))
			.map(({ check, severity }) => `${check.split('/')[0]} ${severity}`)
			.sort();
	};

	it('are judged alike for etcd and Kubernetes', () => {
		assert.deepEqual(checksAfter(10), []);
		assert.deepEqual(checksAfter(600), ['etcd warning', 'kubernetes warning']);
		assert.deepEqual(checksAfter(700), ['etcd error', 'kubernetes error']);
	});
});
