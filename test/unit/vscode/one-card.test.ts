import assert from 'node:assert/strict';
import { findingsOf } from '../../../src/engine/report.ts';
import { listGrades } from '../../../src/report/grade.ts';
import { labelProblem } from '../../../src/report/page/problem-label.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';

describe('One fault, seen with a kubeconfig', () => {
	const space = ['etcd/space-used-up', 'quota-backend-bytes'];
	for (const [name, id, flag] of [
		['nospace-api', ...space],
		['nospace-metrics', ...space],
		['nospace-exec', ...space],
		['dead-member-api', 'kubernetes/etcd-exits', 'data-dir'],
		['dead-member-exec', 'kubernetes/etcd-exits', 'data-dir'],
		['wrong-flag-api', 'kubernetes/etcd-exits', 'snapshot-cont'],
	]) {
		it(`is one card on its flag, and counts once: ${name}`, () => {
			const { report, causes, text } = judgeRecorded(`kubeconfig/${name}`);
			assert.deepEqual(
				causes.map(({ cause, anchor }) => [cause, anchor.flags]),
				[[id, [flag]]],
			);
			assert.deepEqual(
				listGrades(report).filter(({ severity }) => severity !== 'info'),
				[{ severity: 'error' }],
			);
			assert.equal(report.anomalies, undefined);
			assert.match(text, name.startsWith('nospace') ? /^Writes fail/ : /^.*\n.*one more failure/);
		});
	}

	it('leaves no open error after its cure', () => {
		for (const name of ['wrong-flag', 'dead-member']) {
			assert.equal(judgeRecorded(`kubeconfig/after-${name}-api`).report.anomalies, undefined, name);
		}
	});

	it('names the member that fails, not those that miss it', () => {
		for (const access of ['api', 'exec']) {
			assert.match(labelProblem(judgeRecorded(`kubeconfig/dead-member-${access}`).causes[0]), /^etcd on cp3: /);
		}
		assert.match(labelProblem(judgeRecorded('kubeconfig/nospace-api').causes[0]), /^cp1: /);
	});

	it('has the link, the figures and the first step of one member', () => {
		const [{ anchor, evidence, steps }] = judgeRecorded('kubeconfig/nospace-exec').causes;
		assert.deepEqual([anchor.member, evidence[0].split(' ')[0], steps[0].host], ['cp2', 'cp2', 'cp2']);
	});

	it('gets no second card for the old latency of another API server', () => {
		const { report } = judgeRecorded('kubeconfig/nospace-api', facts => {
			facts.apiServerMetricsLater.find(({ name }) => name === 'process_start_time_seconds').value += 1;
		});
		assert.equal(findingsOf(report).find(({ check }) => check === 'kubernetes/etcd-calls-slow').severity, 'info');
	});

	const renew = (facts, name: string, fields = ['renewTime']) => {
		const { spec } = facts.leases.objects.find(({ metadata }) => metadata.name === name);
		fields.forEach(field => (spec[field] = new Date(facts.now).toISOString()));
	};

	it('calls a full database only likely without the log, and no cause while writes work', () => {
		const judge = (edit = _facts => undefined) =>
			judgeRecorded('kubeconfig/nospace-api', facts => {
				facts.systemLogs = facts.podLogs = [];
				edit(facts);
			})
				.causes.filter(({ cause }) => cause === space[0])
				.map(({ certainty }) => certainty);
		assert.deepEqual([judge(), judge(facts => renew(facts, 'cp1'))], [['likely'], []]);
	});

	it('gives the kubelets one period after an outage', () => {
		const countLate = (...fields: string[]) =>
			findingsOf(
				judgeRecorded('kubeconfig/nospace-api', facts => {
					renew(facts, 'cp1');
					renew(facts, 'kube-controller-manager', fields);
				}).report,
			).filter(({ check }) => check === 'kubernetes/node-lease-stale').length;
		assert.deepEqual([countLate(), countLate('renewTime', 'acquireTime'), countLate('renewTime')], [0, 0, 2]);
	});
});
