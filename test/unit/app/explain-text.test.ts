import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { explainCopied, mayBeExplained } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf, type Report } from '../../../src/engine/report.ts';
import { digestLines } from '../../../src/logs/log-of.ts';
import { subjectName } from '../../../src/report/subject.ts';
import { toFindingsText } from '../../../src/report/text.ts';
import { now } from '../../support/facts.ts';
import { runInProcess, type Printed } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const explained = (...lines: readonly string[]): Promise<Report> =>
	explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });
const klog = (level: string, message: string): string => `${level}1112 09:14:10.521988    2149 server.go:1] ${message}`;
const starts = klog('I', '"Kubelet version" kubeletVersion="v1.34.3"');
const started = klog('I', '"Started kubelet"');
const odd = klog('E', '"Odd thing" err="never seen"');

function inspected(files: Readonly<Record<string, string>>, ...args: readonly string[]): Promise<Printed> {
	const folder = makeTempDir('texts');
	mkdirSync(join(folder, 'logs'));
	Object.entries(files).forEach(([name, text]) => writeFileSync(join(folder, 'logs', name), text));
	return runInProcess(['inspect', 'logs', ...args], folder);
}

describe('standard input', () => {
	it('has a name in sentences, and is "-" as a path', async () => {
		for (const text of [`${starts}\n${odd}`, klog('F', 'unknown flag: --nope'), 'milk']) {
			const report = await explainCopied(text, '-', { settings: defaultSettings, targets: {}, now });
			const printed = toFindingsText(report, { details: true });
			assert.match(printed, /Standard input/);
			assert.doesNotMatch(printed, /(?:^|[\s(])-[\s:,)]/);
			for (const { subject } of findingsOf(report)) {
				assert.deepEqual([subject, subjectName(subject)], [{ kind: 'file', document: '-' }, 'Standard input']);
			}
		}
	});
});

describe('the verdict on a text', () => {
	it('is healthy if a known program runs, also beside an empty log', async () => {
		const { code, stdout } = await inspected({ 'a.log': `${starts}\n${started}\n`, 'b.log': '' });
		assert.match(stdout, /^No problems found\./);
		assert.equal(code, 0);
	});

	it('shows the last error and exits with 2 without a sign that it runs', async () => {
		const files = { 'a.log': `${starts}\n${odd}\n` };
		const { code, stdout } = await inspected(files);
		assert.match(
			stdout,
			/^Quorum does not know the cause\..*:2 shows: Odd thing: never seen\n[^]*whether kubelet runs/,
		);
		assert.equal(code, 2);
		assert.match((await inspected(files, '--format', 'json')).stdout, /"summary":"Quorum does not know/);
		assert.equal((await inspected(files, '--fail-on', 'never')).code, 0);
	});

	it('does not pass checks of etcd for another program, or any check for unknown text', async () => {
		const disk = (await explained(starts, started)).verdicts.find(({ check }) => check === 'log/slow-disk');
		assert.equal(disk?.verdict.kind, 'notApplicable');
		const { isUnexplained, verdicts } = await explained('milk', '', 'eggs');
		assert.deepEqual([isUnexplained, verdicts.filter(({ verdict }) => verdict.kind === 'passed')], [true, []]);
	});
});

describe('a copied text', () => {
	for (const prompt of [
		'a@b:~$',
		'[root@b ~]#',
		'PS C:\\Users\\a>',
		'a@b ~ %',
		'➜  ~',
		'❯',
		'sh-5.1#',
		'(env) a@b /x>',
	]) {
		it(`has the program of the command after ${prompt}`, () => {
			const { program, ending } = digestLines([`${prompt} kubeadm reset`, 'error: odd'], '-');
			assert.deepEqual([program, ending], ['kubeadm', 'error']);
		});
	}

	for (const prefix of ['Thu 2026-11-12 09:14:10 UTC a', 'nov. 12 09:14:10', '[  12.500000] a', '1794474850.5 a']) {
		it(`has the program after the journal prefix ${prefix}`, () => {
			const { program, tail } = digestLines([`${prefix} containerd[7]: time="x" level=fatal msg="cut he>`], '-');
			assert.deepEqual([program, tail?.map(({ text }) => text)], ['containerd', ['cut he[…]']]);
		});
	}

	it('keeps an early error of a long log, and no secret', () => {
		const lines = [starts, 'failed to log in with password=hunter2', ...Array<string>(3000).fill(klog('I', '"Tick"'))];
		const { tail = [], lastErrors } = digestLines(lines, '-');
		assert.deepEqual(
			lastErrors?.map(({ lineNumber, text }) => [lineNumber, text]),
			[[2, 'failed to log in with password=(removed)']],
		);
		assert.ok(tail.length < 400);
	});

	it('is linted where it is configuration, with the lines of the copy', async () => {
		const report = await explained(
			...['> $ hostname', '> cp-1', '> $ cat /var/lib/kubelet/config.yaml'],
			...['> apiVersion: kubelet.config.k8s.io/v1beta1', '> kind: KubeletConfiguration', '> cgroupDrivr: systemd'],
		);
		const found = findingsOf(report).find(({ message }) => message.includes('cgroupDrivr'));
		assert.deepEqual([found?.location?.file, found?.location?.line], ['paste', 6]);
	});

	it('is judged as the state of a cluster where it is an answer of etcd', async () => {
		const report = await explained('$ etcdctl alarm list', 'memberID:10276657743932975437 alarm:NOSPACE');
		assert.ok(findingsOf(report).some(({ check }) => check === 'etcd/alarm-nospace'));
	});

	it('is one run of logs, answers of etcd and configuration', async () => {
		const report = await explained(
			...['$ etcdctl alarm list', 'memberID:10276657743932975437 alarm:NOSPACE'],
			...[
				'$ cat config.yaml',
				'apiVersion: kubelet.config.k8s.io/v1beta1',
				'kind: KubeletConfiguration',
				'cgroupDrivr: a',
			],
			...['$ journalctl -u kubelet', klog('F', 'unknown flag: --nope')],
		);
		const kinds = (ids: readonly string[]) => [...new Set(ids.map(id => id.replace(/\/.*/, '')))].sort();
		assert.deepEqual(kinds(findingsOf(report).map(({ check }) => check)), ['config', 'etcd', 'log']);
		assert.deepEqual(kinds((report.causes ?? []).map(({ cause }) => cause)), ['etcd', 'log']);
		assert.equal(new Set(report.verdicts.map(({ check }) => check)).size, report.verdicts.length);
	});

	it('is not without a known cause if its configuration has an error', async () => {
		const file = ['$ cat config.yaml', 'apiVersion: kubelet.config.k8s.io/v1beta1', 'kind: KubeletConfiguration'];
		const log = ['$ journalctl -u kubelet', starts, odd];
		assert.equal((await explained(...file, ...log)).isUnexplained, true);
		assert.equal((await explained(...file, 'maxPods: many', ...log)).isUnexplained, undefined);
	});

	it('keeps lines apart that only happen to be equally long', () => {
		const lines = [1, 2, 3].map(
			n => `https://10.0.0.${n}:2379 is healthy: successfully committed proposal: took = 9ms`,
		);
		assert.equal(digestLines(lines, '-').tail?.length, 3);
	});

	it('may be explained only if a known program wrote it', () => {
		assert.deepEqual([`> ${starts}`, 'The build failed.'].map(mayBeExplained), [true, false]);
	});
});
