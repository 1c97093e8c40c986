import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { readDeath } from '../../../src/logs/process-death.ts';
import { toBrief } from '../../../src/report/assistant/brief.ts';
import { verdictOfText } from '../../../src/report/page/text-page.ts';
import { inspectTexts, readCase } from '../../support/case-texts.ts';
import { now } from '../../support/facts.ts';

const healthy = readCase('healthy-restart');

function explain(...lines: readonly string[]) {
	return explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now });
}

const deaths: readonly (readonly [line: string, how: RegExp])[] = [
	['Segmentation fault (core dumped)', /crashed with a segmentation fault/],
	['Killed', /was killed by SIGKILL/],
	['Aborted', /crashed with SIGABRT/],
	['exit status 2', /exited with code 2/],
	['etcd exited with code 137', /was killed by SIGKILL/],
	['Bus error', /crashed with SIGBUS/],
	['Terminated', /was stopped by SIGTERM/],
	['Killed: 9', /was killed by SIGKILL/],
	['段错误 (核心已转储)', /segmentation fault/],
	['signal: killed', /was killed by SIGKILL/],
	['SIGILL: illegal instruction', /crashed with SIGILL/],
	['[1]+  Killed                  etcd --name cp-1', /was killed by SIGKILL/],
	['[1]+  Exit 1                  etcd --name cp-1', /exited with code 1/],
	['./start.sh: line 4:  8121 Aborted                 (core dumped) etcd', /crashed with SIGABRT/],
	['zsh: segmentation fault  etcd', /segmentation fault/],
	['Oct 05 08:10:00 cp-1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL', /SIGKILL/],
	['Oct 05 08:10:00 cp-1 systemd[1]: etcd.service: Main process exited, code=dumped, status=11/SEGV', /SIGSEGV/],
	['Oct 05 08:10:00 cp-1 kernel: etcd[812]: segfault at 0 ip 000055d0 sp 00007ffc error 4', /SIGSEGV/],
];

describe('A log that ends with the death of its process', () => {
	for (const [line, how] of deaths) {
		it(`says how it died: ${line}`, async () => {
			const report = await explain(...healthy, line);
			const { level, sentence } = verdictOfText(report);
			assert.equal(level, 'error');
			assert.match(sentence, how);
			assert.equal(report.causes?.[0]?.location?.line, healthy.length + 1);
		});
	}

	it('says so on the command line and to an assistant, also at the end of a long log', async () => {
		const long = Array<string>(8000).fill(healthy.at(-1) ?? '');
		const { code, report } = await inspectTexts({ 'etcd.log': [...healthy, ...long, 'Killed', '$ '] });
		assert.equal(code, 1);
		assert.match(report.summary, /was killed by SIGKILL/);
		assert.match(toBrief(await explain(...healthy, 'Killed')), /was killed by SIGKILL/);
	});

	it('says so for the journal of a unit beside a healthy pod', async () => {
		const pods = [
			'$ kubectl get pods',
			'NAME   READY   STATUS    RESTARTS   AGE',
			'web    1/1     Running   0          3d',
		];
		const report = await explain(...pods, 'root@cp-1:~# journalctl -u etcd -o cat', ...healthy, 'Killed');
		assert.match(verdictOfText(report).sentence, /was killed by SIGKILL/);
	});

	it('keeps the error with which it exited as the only cause', async () => {
		const panic = readCase('panic-node-to-member');
		const listCauses = async (...lines: string[]) => (await explain(...lines)).causes?.map(({ because }) => because);
		assert.deepEqual(await listCauses(...panic, 'exit status 2'), await listCauses(...panic));
	});

	it('is healthy after the next successful start', async () => {
		assert.equal(verdictOfText(await explain(...healthy, 'Killed', ...healthy)).level, 'healthy');
	});

	it('is not read into other lines with the same words', () => {
		for (const line of [
			'State:          Terminated',
			'Killed container etcd',
			'Aborted connection 12 to db',
			'exit status 0',
			'command terminated with exit code 1',
			'probe failed: exit status 1',
		]) {
			assert.equal(readDeath(line), undefined, line);
		}
	});
});

describe('A log of a running program with lines at its end that no reader understands', () => {
	it('is not healthy, and the report points to them without a quote', async () => {
		const lines = [...healthy, 'Speicherzugriffsfehler hunter2'];
		const { level, sentence } = verdictOfText(await explain(...lines));
		assert.equal(level, 'unknown');
		assert.match(sentence, new RegExp(`paste:${lines.length}: `));
		const { code, report } = await inspectTexts({ 'etcd.log': lines });
		assert.equal(code, 2);
		assert.doesNotMatch(JSON.stringify(report), /hunter2|No problems found/);
	});

	it('is healthy if they are only a prompt or the marks of a terminal', async () => {
		assert.equal(verdictOfText(await explain(...healthy, '^C', '', 'root@cp-1:~# ')).level, 'healthy');
	});
});
