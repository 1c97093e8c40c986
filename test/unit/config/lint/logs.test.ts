import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

const cases = new URL('../../../cases/', import.meta.url);
const captured: Record<string, { line: string }[]> = JSON.parse(
	readFileSync('test/fixtures/etcd-log-lines.json', 'utf8'),
);
/** As etcd wrote it, with all settings. */
const start =
	Object.values(captured)
		.flat()
		.find(({ line }) => line.includes('"starting an etcd server"'))?.line ?? assert.fail();
const log = `${start}\n${readFileSync(new URL('healthy-restart/input/member.log', cases), 'utf8')}`;
const lines = log.trim().split('\n');
const records = lines.filter(line => line.startsWith('{')).map(line => JSON.parse(line));
const prefixed = (prefix: string) => lines.map(line => prefix + line).join('\n');
const klog = 'W0101 10:00:00.000000   17 common.go:101] your configuration file uses a deprecated API spec';

/** The editor, the command line and the tools for assistants all read files with `parseFile`. */
function assertNoConfiguration(text: string): void {
	for (const path of ['etcd.log', 'a.yaml', 'a.json', 'untitled:Untitled-1']) {
		const { configs, problems } = parseFile({ path, text });
		assert.deepEqual([configs.length, problems], [0, []]);
	}
}

describe('A log is not configuration', () => {
	for (const [name, text] of Object.entries({
		'with the start of etcd': log,
		'that has only that line': start,
		'after a prompt': `$ kubectl logs etcd-cp-1\nDefaulted container "etcd"\n${log}`,
		'that begins inside a line': `${start.slice(30)}\n${log}`,
		'with a panic': `${start}\npanic: no\n\ngoroutine 1 [running]:\n${'main.main()\n\tmain.go:1\n'.repeat(9)}`,
		'that is indented': prefixed('    '),
		'of the journal': prefixed('Jan 01 10:00:00 cp-1 etcd[7]: '),
		'of a container runtime': prefixed('2026-01-01T10:00:00.1Z stderr F '),
		'of Talos': prefixed('10.0.0.1: '),
		'of Docker': lines.map(line => JSON.stringify({ log: line, stream: 'stderr' })).join('\n'),
		'formatted by jq': records.map(record => JSON.stringify(record, undefined, 2)).join('\n'),
		'as one formatted record': JSON.stringify(JSON.parse(start), undefined, 2),
		'as a JSON array': JSON.stringify(records),
		'that prints variables': `${log}\nETCD_NAME=a\nETCD_QUOTA_BACKEND_BYTES=8GB\n`,
	})) {
		it(name, () => assertNoConfiguration(text));
	}

	it('for quorum lint', async () => {
		const folder = makeTempDir('log');
		writeFileSync(join(folder, 'etcd.json'), log);
		for (const path of ['.', 'etcd.json']) {
			const { code, stdout } = await runInProcess(['lint', '--allow-unrelated', path], folder);
			assert.match(stdout, /No control plane configuration files found/);
			assert.equal(code, 0);
		}
	});

	it('in any case with the log of a member', () => {
		const logs = readdirSync(cases).map(name => new URL(`${name}/input/member.log`, cases));
		const texts = logs.filter(url => existsSync(url)).map(url => readFileSync(url, 'utf8'));
		assert.ok(texts.length >= 6);
		texts.forEach(assertNoConfiguration);
	});
});

describe('A configuration is not a log', () => {
	const kubeadm = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
	for (const [name, text] of Object.entries({
		'with log lines in comments': `# ${start}\n# ${klog}\n# ${klog}\n${kubeadm}`,
		'with a log in a value': `${kubeadm}clusterName: |\n${prefixed('  ')}`,
		'below a warning of kubeadm': `${klog}\n${kubeadm}`,
		'in JSON with a log level': JSON.stringify({ name: 'etcd', 'log-level': 'info', 'snapshot-count': 1 }),
		'with variables that quote a log': `ETCD_NAME=a # ${klog}\nETCD_LOG_LEVEL=info # ${klog}\n`,
	})) {
		it(name, () => assert.notEqual(parseFile({ path: 'a.yaml', text }).configs.length, 0));
	}
});
