// The added lines are made up. The clusters around them are recordings of real ones.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import * as v from 'valibot';
import { reportShape } from '../../../../src/engine/report-shape.ts';
import { toJson } from '../../../../src/report/json.ts';
import { toMarkdown } from '../../../../src/report/markdown.ts';
import { toHtml } from '../../../../src/report/page/page.ts';
import { findComponent, judgeRecorded } from '../../../support/judged-drills.ts';

/** One line every 5 s, from `from` to `to` seconds before `now`. */
function repeat(message: string, now: number, from: number, to = 0): string[] {
	return Array.from({ length: (from - to) / 5 + 1 }, (_, index) => {
		const time = new Date(now - (from - 5 * index) * 1000).toISOString();
		return `${time} E${time.slice(5, 10).replace('-', '')} ${time.slice(11, 23)}000       1 work.go:10] ${message}`;
	});
}

function logInPod(program: string, messages: string[], from: number, to = 0) {
	return facts => {
		const { metadata } = facts.pods.objects.find(pod => pod.metadata.name.startsWith(program));
		const lines = messages.flatMap(message => repeat(message, facts.now, from, to)).sort();
		facts.systemLogs = [{ namespace: 'kube-system', pod: metadata.name, container: program, previous: false, lines }];
	};
}

const healthy = 'kubeadm-1-009/kubeconfig';
const unknown = 'Could not balance the ledger';

describe('An error that goes on in a running component', function () {
	this.timeout(120_000);

	it('is in the first line and in each format, and leaves the exit code', () => {
		const { report, text, exitCode, facts } = judgeRecorded(healthy, logInPod('kube-proxy', [unknown], 30));
		assert.equal(exitCode, judgeRecorded(healthy).exitCode);
		assert.match(text.split('\n')[0], /kube-proxy keeps logging/);
		const run = { report, checks: [], facts };
		for (const each of [text, toMarkdown(run, '1'), toHtml(run, '1'), toJson(report, '1')]) {
			assert.ok(each.includes(unknown));
		}
		const validate = new Ajv().compile(JSON.parse(readFileSync('docs/report.schema.json', 'utf8')));
		assert.ok(validate(JSON.parse(toJson(report, '1'))), JSON.stringify(validate.errors));
		assert.deepEqual(v.parse(reportShape, JSON.parse(JSON.stringify(report))).anomalies, report.anomalies);
	});

	it('is not followed by an all-clear on the page', () => {
		const { report, facts } = judgeRecorded(healthy, logInPod('kube-proxy', [unknown], 30));
		const verdicts = report.verdicts.filter(({ verdict }) => verdict.kind === 'passed');
		assert.doesNotMatch(toHtml({ report: { ...report, verdicts }, checks: [], facts }, '1'), /No problems found/);
	});

	it('takes three lines with all others', () => {
		const messages = ['balance', 'open', 'close', 'print', 'sign'].map(verb => `Could not ${verb} the ledger`);
		const { report, text } = judgeRecorded(healthy, logInPod('kube-proxy', messages, 30));
		assert.deepEqual([report.anomalies?.total, text.match(/^\? /gm)?.length], [5, 3]);
	});

	it('is not shown once it has ended', () => {
		assert.equal(judgeRecorded(healthy, logInPod('kube-proxy', [unknown], 500, 400)).report.anomalies, undefined);
	});

	it('needs longer if healthy runs have it too', () => {
		const usual = ['Error removing old endpoints from kubernetes service'];
		const count = seconds => judgeRecorded(healthy, logInPod('kube-apiserver', usual, seconds)).report.anomalies?.total;
		assert.deepEqual([count(30), count(120)], [undefined, 1]);
	});

	it('is explained by a fault of what its component needs, but not of its client', () => {
		const listOpen = (program: string) =>
			judgeRecorded('kubeadm-2-012/ssh', facts => {
				const { state, one } = findComponent(facts, 'worker-1', program);
				one.log.lines = repeat(unknown, state.now, 30);
			}).report.anomalies?.items.map(({ component }) => component);
		assert.equal(listOpen('kubelet'), undefined);
		assert.deepEqual(listOpen('containerd'), ['containerd']);
	});

	it('is explained by a finding about an object that it names, but not by a part of a word', () => {
		const count = (name: string) =>
			judgeRecorded('kubeadm-4-013/kubeconfig', logInPod('kube-proxy', [`Could not call ${name}`], 30)).report.anomalies
				?.total;
		assert.deepEqual([count('shop/web'), count('webhook')], [undefined, 1]);
	});

	it('shows the writes that a healthy etcd denies', () => {
		assert.match(judgeRecorded('etcd-3-000/node').text, /^\? etcd on .*permission denied/m);
	});

	it('is the same cause with a kubeconfig as with hosts, if a role is missing', () => {
		const { causes, facts: read } = judgeRecorded('kubeadm-2-016/ssh');
		const container = 'kube-controller-manager';
		const { lines } = findComponent(read, 'cp-1', container).one.log;
		const [ofPod] = judgeRecorded('kubeadm-2-016/kubeconfig', facts => {
			facts.now = read.now;
			facts.systemLogs = [{ namespace: 'kube-system', pod: `${container}-cp-1`, container, previous: false, lines }];
		}).causes;
		assert.match(ofPod.because, /the ClusterRole system:controller:endpointslice-controller does not exist/);
		assert.deepEqual([ofPod.cause, ofPod.because], [causes[0].cause, causes[0].because]);
	});
});
