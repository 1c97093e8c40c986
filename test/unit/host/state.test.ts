import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { HostFacts } from '../../../src/host/host-facts.ts';
import { runScript } from '../../../src/host/node/ask-host.ts';
import { localShell } from '../../../src/host/node/shell.ts';
import { healthAt } from '../../../src/host/state/answers.ts';
import { staticPodsOf } from '../../../src/host/state/components.ts';
import { machineOf } from '../../../src/host/state/machine.ts';
import { stateAnswerScript, stateScript } from '../../../src/host/state/scripts.ts';
import { makeSelfSignedCertificate } from '../../../src/net/client-certificate.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const factsOf = (entries: Readonly<Record<string, string>>): HostFacts =>
	new HostFacts(
		Object.entries(entries)
			.map(([name, text]) => `${name}\t${btoa(text)}\n`)
			.join(''),
	);

describe('the waits for the CPU of a host', () => {
	const waitsOf = (pressure: string) => machineOf(factsOf({ cpu: `2\n14.20 12.01 9.80 9/900 4711\n${pressure}` })).cpu;

	it('count through a short lull, and from the start of a burst', () => {
		assert.equal(waitsOf('some avg10=41.50 avg60=78.25 avg300=90.00 total=1')?.waitPercent, 78.25);
		assert.equal(waitsOf('some avg10=88.00 avg60=20.10 avg300=4.00 total=1')?.waitPercent, 88);
	});

	it('are unknown if the kernel does not count them', () => assert.deepEqual(waitsOf(''), { cores: 2, load: 14.2 }));
});

describe('the components of a host', () => {
	it('lists a pod with an invalid manifest, and its process but not that of a nested cluster', () => {
		const stat = (pid: number, ticks: number): string => `${pid} (kube-controller) S ${'0 '.repeat(18)}${ticks} 0\n`;
		const facts = factsOf({
			boot: 'btime 1000',
			processes: stat(7, 100) + stat(8, 200),
			'nested 7': 'yes',
			'process 8': 'kube-controller-manager\n--leader-elect=true\n',
		});
		const subject = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
		const pods = staticPodsOf(facts, [{ kind: 'file', subject, text: 'a: [' }], 'node-1', true);
		assert.deepEqual(
			pods.map(({ component, manifests, process }) => [component, manifests, process]),
			[
				[
					'kube-controller-manager',
					[subject],
					{ pid: 8, startedAt: 1_002_000, flags: { 'leader-elect': 'true' }, isStopped: false },
				],
			],
		);
	});

	it('tells the replies of a health endpoint apart', () => {
		const url = 'https://127.0.0.1:6443/readyz';
		const outcomeOf = (text: string): string | undefined =>
			healthAt(factsOf({ [`health ${url}`]: text }), url)?.outcome;
		const replies = ['ok\nstatus=200\n', '[-]etcd failed\nstatus=500\n', 'status=401\n', 'status=000\nexit=7\n'];
		assert.deepEqual(replies.map(outcomeOf), ['ok', 'failing', 'denied', 'refused']);
	});
});

// The scripts are for Linux hosts.
(process.platform === 'linux' ? describe : describe.skip)('the script that reads a host', () => {
	let folder: string;
	before(() => (folder = mkdtempSync(`${tmpdir()}/quorum-state-`)));
	after(() => rmSync(folder, { recursive: true }));
	const write = (name: string, text: string | Buffer): string => {
		writeFileSync(`${folder}/${name}`, text);
		return `${folder}/${name}`;
	};
	const ask = (...questions: string[]): Promise<string> =>
		runScript(localShell('here', new AbortController().signal), stateScript, [stateAnswerScript, '1', ...questions]);

	it('sends no private key and no token of a kubeconfig, and compares keys on the host', async () => {
		const { cert, key } = await makeSelfSignedCertificate('one');
		const both = write('both.pem', `${cert}\n${key}`);
		const other = write('other.key', (await makeSelfSignedCertificate('two')).key);
		const user = `    client-certificate-data: ${cert.toString('base64')}\n    client-key-data: ${key.toString('base64')}\n`;
		const kubeconfig = write('admin.conf', `    server: https://one:6443\n${user}    token: hunter2\n`);
		const text = `datastore-endpoint: "mysql://a:hunter2@tcp(db:3306)/k"\n- --client-cert-auth=true\n${key}`;
		const config = write('config.yaml', `${text.trimEnd()}\n`);
		const output = await ask(
			`certificate ${both}`,
			`pair ${both}|${both}`,
			`pair ${both}|${other}`,
			`pair ${both}|${other}.gone`,
			`kubeconfig ${kubeconfig}`,
			`config ${config}`,
		);
		const sent = output
			.split('\n')
			.map(line => line.split('\t')[1] ?? '')
			.map(value => (value.startsWith(':') ? decodeURIComponent(value) : atob(value)))
			.join('\n');
		for (const secret of [
			'hunter2',
			'PRIVATE KEY',
			String(key).split('\n')[1] ?? '',
			key.toString('base64').slice(40, 100),
		]) {
			assert.ok(!sent.includes(secret), secret);
		}
		const facts = new HostFacts(output);
		const pairs = [both, other, `${other}.gone`].map(path => facts.get('pair', `${both}|${path}`));
		assert.deepEqual([...pairs, facts.get('paired', kubeconfig)], ['matches\n', 'differs\n', 'missing\n', 'matches\n']);
		assert.equal(facts.get('certificate', both)?.trim(), String(cert).trim());
		assert.equal(facts.get('config', config)?.trimEnd().split('\n').length, text.trimEnd().split('\n').length);
		assert.match(facts.get('config', config) ?? '', /^- --client-cert-auth=true$/m);
	});

	it('does not mix long answers that are ready at the same time', async () => {
		const texts = [...'abcdef'].map(letter => `${letter.repeat(99)}\n`.repeat(5000));
		const paths = texts.map((text, index) => write(`long-${index}`, text));
		const args = [stateAnswerScript, '20', ...paths.map(path => `config ${path}`)];
		const facts = new HostFacts(await runScript(localShell('here', new AbortController().signal), stateScript, args));
		assert.deepEqual(
			paths.map((path, index) => facts.get('config', path) === texts[index]),
			paths.map(() => true),
		);
	});

	it('sends a text unchanged, also if it looks like answers', async () => {
		const text = 'a\t100%0A:\r\nlate found /\t\n\u2028late é %25\n\n';
		const facts = new HostFacts(await ask(`config ${write('odd', text)}`));
		assert.deepEqual([facts.get('config'), facts.all('late')], [text, []]);
	});

	it('loses only the answer that hangs', () => {
		const bin = makeTempDir('bin');
		// A double of a df that waits for a hung volume.
		writeFileSync(`${bin}/df`, '#!/bin/sh\nsleep 30\n', { mode: 0o755 });
		const questions = [`found ${folder}`, 'disk /', `config ${write('beside', 'text\n')}`];
		const output = execFileSync('sh', ['-c', stateScript, 'sh', stateAnswerScript, '1', ...questions], {
			env: { PATH: `${bin}:${process.env.PATH}` },
			encoding: 'utf8',
			timeout: 8000,
		});
		const facts = new HostFacts(output);
		assert.deepEqual([facts.get('found'), facts.get('config')], ['folder\n', 'text\n']);
		assert.deepEqual([facts.all('asked').length, facts.all('late').map(({ subject }) => subject)], [3, ['disk /']]);
	});

	it('waits for all hung endpoints at once', async () => {
		const server = createServer(socket => socket.resume());
		await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
		const urls = [1, 2, 3, 4, 5, 6].map(page => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${page}`);
		const start = Date.now();
		const facts = new HostFacts(await ask(...urls.map(url => `health ${url}`)).finally(() => server.close()));
		assert.deepEqual(
			urls.map(url => healthAt(facts, url)?.outcome),
			urls.map(() => 'timeout'),
		);
		assert.ok(Date.now() - start < 5000);
	});

	it('takes a probe that is ended before its client gives up for a timeout', () => {
		// A double of a curl that overruns its own limit, as on a busy host.
		chmodSync(write('curl', '#!/bin/sh\nexec sleep 30\n'), 0o755);
		const url = 'http://127.0.0.1:1/readyz';
		const output = execFileSync('sh', ['-c', stateScript, 'sh', stateAnswerScript, '1', `health ${url}`], {
			env: { PATH: `${folder}:${process.env.PATH}` },
			encoding: 'utf8',
		});
		assert.deepEqual(healthAt(new HostFacts(output), url), { url, outcome: 'timeout', detail: '' });
	});

	it('does not open a pipe that is named like a file', async () => {
		execFileSync('mkfifo', [`${folder}/pipe`]);
		const facts = new HostFacts(await ask(`config ${folder}/pipe`, `found ${folder}/pipe`));
		assert.deepEqual([facts.all('late'), facts.get('found')], [[], 'other\n']);
	});
});
