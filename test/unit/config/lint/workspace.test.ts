import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { placeFindings, placeInWorkspace } from '../../../../src/config/lint/place.ts';
import { openWorkspace, readManifests } from '../../../../src/config/lint/workspace.ts';
import type { Report } from '../../../../src/engine/diagnose.ts';
import { ExpectedError } from '../../../../src/base/errors.ts';
import type { Anchor, Finding, Verdict } from '../../../../src/model/finding.ts';
import { parseFiles } from '../../../../src/config/parse/index.ts';
import { etcdPod, flag, setOf } from '../parse/sample.ts';

const { signal } = new AbortController();

describe('readManifests', () => {
	let folder = '';
	const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
	const names = async (...paths: readonly string[]) =>
		(await readManifests(paths, signal)).map(file => file.path.replace(folder, ''));

	beforeEach(() => {
		folder = mkdtempSync(join(tmpdir(), 'quorum-workspace-'));
	});

	afterEach(() => {
		rmSync(folder, { recursive: true });
	});

	it('finds files by extension in all folders, sorted, and skips packages and .git', async () => {
		for (const name of ['a', 'a/b', 'node_modules', '.git']) {
			mkdirSync(join(folder, name));
		}
		for (const name of [
			'z.yaml',
			'a/b/c.yml',
			'a/x.JSON',
			'etcd.conf',
			'.env',
			'e.service',
			'a/no.txt',
			'node_modules/x.yaml',
			'.git/x.yaml',
		]) {
			write(name, 'etcd');
		}
		write('unrelated.yaml', 'x');
		assert.deepEqual(await names(folder), ['/.env', '/a/b/c.yml', '/a/x.JSON', '/e.service', '/etcd.conf', '/z.yaml']);
	});

	it('reads a given file with any name, without duplicates', async () => {
		write('default-etcd', '\uFEFFETCD_NAME=a');
		write('a.yaml', 'etcd');
		const path = join(folder, 'default-etcd');
		assert.deepEqual(await readManifests([path], signal), [{ path, text: 'ETCD_NAME=a' }]);
		assert.deepEqual(await names(path, join(folder, 'a.yaml'), folder, path), ['/default-etcd', '/a.yaml']);
	});

	it('reports missing paths and files that are too large', async () => {
		write('large.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n'.padEnd(1024 * 1024 + 1));
		const missing = join(folder, 'missing');
		await assert.rejects(
			readManifests([missing], signal),
			(error: unknown) => error instanceof ExpectedError && error.message.includes(missing),
		);
		await assert.rejects(readManifests([join(folder, 'large.yaml')], signal), /Cannot read .*larger than 1 MiB/);
		assert.deepEqual(await names(folder), []);
	});

	it('notes skipped and invalid files, and a folder without matching ones', async () => {
		write('large.yaml', ' '.repeat(1024 * 1024 + 1));
		write('chart.yaml', 'kind: ClusterConfiguration\netcd: {{ if .x }}');
		write('broken.yaml', 'etcd:\n  - [');
		symlinkSync(join(folder, 'gone'), join(folder, 'link.yaml'));
		const { notes, specs } = await openWorkspace([folder], signal);
		const text = notes.join('\n').replaceAll(folder, '');
		assert.deepEqual(specs, []);
		assert.match(text, /of this cluster/m);
		assert.match(text, /templates: \/chart\.yaml/m);
		assert.match(text, /^\/broken\.yaml:\d+ is not valid YAML/m);
		assert.match(text, /Cannot read file \/large\.yaml: larger than 1 MiB/);
		assert.match(text, /Cannot read file \/link\.yaml/);
	});

	it('stops if the run is canceled', async () => {
		write('a.yaml', 'x');
		await assert.rejects(readManifests([folder], AbortSignal.abort()), { name: 'AbortError' });
	});
});

const quota = 'etcd/quota-near-limit';

function finding(anchor: Anchor | undefined, more: Partial<Finding> = {}): Finding {
	const subject = { kind: 'cluster' } as const;
	const words = { title: 't', message: 'm', remedy: 'r' };
	return { check: quota, severity: 'warning', ...words, subject, ...(anchor && { anchor }), ...more };
}

function reportOf(verdict: Verdict): Report {
	const cluster = { id: '1', name: 'c' };
	return { takenAt: 0, cluster, members: [], verdicts: [{ check: quota, verdict }], notes: ['before'] };
}

function verdictOf(report: Report): Verdict | undefined {
	return report.verdicts[0]?.verdict;
}

describe('placeFindings', () => {
	const a = etcdPod('--name=a', '--quota-backend-bytes=1');
	const b = etcdPod('--name=b', `--quota-backend-bytes=2 # quorum-ignore: ${quota}`);
	const ofA = finding(flag('quota-backend-bytes', 'a'));
	const ofB = finding(flag('quota-backend-bytes', 'b'));

	it('adds positions to findings, and keeps those without one', () => {
		const set = setOf({ a });
		const placed = placeFindings(
			reportOf({ kind: 'failed', findings: [ofA, ofB, finding(undefined)], reason: 'r' }),
			set,
		);
		const location = { file: 'a', line: 11, column: 7, endLine: 11, endColumn: 30 };
		assert.deepEqual(verdictOf(placed), {
			kind: 'failed',
			findings: [{ ...ofA, location }, ofB, finding(undefined)],
			reason: 'r',
		});
		const moved = verdictOf(placeFindings(placed, setOf({ a: `#\n${a}` })));
		assert.deepEqual(moved?.kind === 'failed' && moved.findings[0]?.location, { ...location, line: 12, endLine: 12 });
		const gone = verdictOf(placeFindings(placed, parseFiles([])));
		assert.deepEqual(gone?.kind === 'failed' && gone.findings[0], ofA);
	});

	it('puts a problem with a whole file on its first line', () => {
		const subject = { kind: 'file', document: 'a' } as const;
		const placed = verdictOf(
			placeFindings(reportOf({ kind: 'failed', findings: [finding(undefined, { subject })] }), setOf({ a })),
		);
		assert.equal(placed?.kind === 'failed' && placed.findings[0]?.location?.line, 2);
	});

	it('removes findings suppressed by a comment, and reports where', () => {
		const some = verdictOf(
			placeFindings(reportOf({ kind: 'failed', findings: [ofA, ofB], reason: 'Unseen.' }), setOf({ a, b })),
		);
		assert.equal(some?.kind === 'failed' && some.findings.length, 1);
		assert.equal(some?.kind === 'failed' && some.reason, 'Unseen. Suppressed by a comment in b:11.');
		const all = verdictOf(placeFindings(reportOf({ kind: 'failed', findings: [ofB] }), setOf({ a, b })));
		assert.deepEqual(all, { kind: 'notApplicable', reason: 'Suppressed by a comment in b:11.' });
	});

	it('does not suppress unknown results or findings of other members', () => {
		const unseen = verdictOf(
			placeFindings(reportOf({ kind: 'failed', findings: [ofB], reason: 'Unseen.' }), setOf({ b })),
		);
		assert.deepEqual(unseen, { kind: 'unknown', missing: [], reason: 'Unseen. Suppressed by a comment in b:11.' });
		const other = verdictOf(placeFindings(reportOf({ kind: 'failed', findings: [ofA] }), setOf({ b })));
		assert.deepEqual(other, { kind: 'failed', findings: [ofA] });
	});

	it('counts suppressed findings', () => {
		const report = reportOf({ kind: 'failed', findings: [ofA, ofB] });
		const { notes } = placeInWorkspace(report, { set: setOf({ a, b }), specs: [], notes: [] });
		assert.deepEqual(notes, ['before', 'Findings suppressed by comments in files: 1']);
	});

	it('keeps the other results and adds notes about the files', () => {
		const report = reportOf({ kind: 'passed' });
		const workspace = { set: setOf({ a }), specs: [], notes: ['of files'] };
		assert.deepEqual(placeInWorkspace(report, workspace), { ...report, notes: ['before', 'of files'] });
	});
});
