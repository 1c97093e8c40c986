import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Ajv } from 'ajv';
import { decideVerdict } from '../../../../src/engine/verdict.ts';
import { listGuesses } from '../../../../src/model/states/suspect-change.ts';
import { readSavedStates } from '../../../cluster/saved/saved-states.ts';
import { compareRuns, listChanges, objectIn, runOf } from '../../../support/compared-runs.ts';
import { readRecording } from '../../../support/recordings.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { writeBundle } from '../../../support/saved-bundle.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

const [healthy, broken] = ['servers/dns-service-before', 'servers/dns-service-created-again'];
const newAddress = 'Service kube-system/kube-dns, clusterIP 10.96.0.10 → 10.109.207.114';
const remove = (listing, name) => listing.objects.splice(listing.objects.indexOf(objectIn(listing, name)), 1);

describe('quorum diagnose --baseline', () => {
	let folder;
	before(() => {
		folder = makeTempDir('baseline');
		writeFileSync(join(folder, 'before.json'), readRecording(healthy));
		writeFileSync(join(folder, 'now.json'), readRecording(broken));
		writeFileSync(join(folder, 'other.json'), readRecording('nodes/healthy'));
		writeFileSync(join(folder, 'notes.txt'), 'The cluster worked on Monday.\n');
	});
	after(() => removeTempDir(folder));
	const diagnose = (now: string, earlier: string, ...flags: string[]) =>
		runInProcess(['diagnose', '--replay', now, '--baseline', earlier, ...flags], folder);

	it('shows the old and the new value, in each format', async () => {
		for (const format of ['text', 'markdown', 'html', 'brief', 'json']) {
			const { stdout, code } = await diagnose('now.json', 'before.json', '--format', format);
			assert.match(stdout, /clusterIP 10\.96\.0\.10 → 10\.109\.207\.114/, format);
			assert.equal(code, 1);
		}
	});

	it('gives them as data that fits the schema', async () => {
		const report = JSON.parse((await diagnose('now.json', 'before.json', '--format', 'json')).stdout);
		const validate = new Ajv().compile(JSON.parse(readFileSync('docs/report.schema.json', 'utf8')));
		assert.ok(validate(report), JSON.stringify(validate.errors));
		const [{ subjects, event, fields }] = report.leads.find(({ kind }) => kind === 'change').items;
		assert.deepEqual([subjects, event], [['Service/kube-system/kube-dns'], 'changed']);
		assert.deepEqual(fields, [{ field: 'clusterIP', before: '10.96.0.10', after: '10.109.207.114' }]);
	});

	it('says why it has not compared a file', async () => {
		const notesOf = async (now: string, earlier: string) =>
			JSON.parse((await diagnose(now, earlier, '--format', 'json')).stdout).notes.join();
		assert.match(await notesOf('now.json', 'other.json'), /other\.json was not compared, because it is from another/);
		assert.match(await notesOf('before.json', 'now.json'), /because it is newer/);
		assert.match(await notesOf('now.json', 'now.json'), /Nothing that Quorum compares has changed/);
	});

	it('refuses a file that has no state', async () => {
		for (const name of ['notes.txt', 'missing.json']) {
			const { code, stderr } = await diagnose('now.json', name);
			assert.equal(code, 2);
			assert.ok(stderr.includes(name), stderr);
		}
	});

	it('calls a recording that was cut off damaged', async () => {
		const text = readRecording(healthy);
		for (const [name, bytes] of [
			['cut.json', text.slice(0, 5000)],
			['cut-early.json', text.slice(0, 12)],
			['cut.json.gz', gzipSync(text).subarray(0, 20_000)],
		]) {
			writeFileSync(join(folder, name), bytes);
			const { code, stderr } = await diagnose('now.json', name);
			assert.equal(code, 2);
			assert.match(stderr, /truncated|damaged/, name);
		}
	});

	it('reads a recording whose keys a tool has sorted', async () => {
		const sorted = Object.entries(JSON.parse(readRecording(healthy))).sort(([a], [b]) => a.localeCompare(b));
		writeFileSync(join(folder, 'sorted.json'), JSON.stringify(Object.fromEntries(sorted), undefined, 2));
		assert.match((await diagnose('now.json', 'sorted.json')).stdout, /clusterIP 10\.96\.0\.10 →/);
	});
});

describe('quorum diagnose --baseline with saved output of kubectl', () => {
	let folder;
	before(() => {
		const { applications, unit, 'kubelet-stopped': other } = readSavedStates();
		const files = Object.entries(applications).filter(([name]) => !name.endsWith('.log') && !name.endsWith('.txt'));
		folder = writeBundle({
			...Object.fromEntries(files),
			'later.json': unit['recording.json'],
			'other.json': other['recording.json'],
		});
	});
	after(() => removeTempDir(folder));
	const diagnose = async (now: string, earlier: string) =>
		JSON.parse(
			(await runInProcess(['diagnose', '--replay', now, '--baseline', earlier, '--format=json'], folder)).stdout,
		);

	for (const earlier of ['dump', 'objects.yaml']) {
		it(`shows what differs from ${earlier}, but not its other order of keys or what a recording hides`, async () => {
			const changes = listChanges(await diagnose('later.json', earlier)).join('\n');
			assert.match(changes, /^Node cp1, removed \{[^{]*team[^{]*\} from taints$/m);
			assert.doesNotMatch(changes, /hidden/);
		});
	}

	it('sees that a dump without namespaces is from another cluster', async () => {
		assert.match(
			(await diagnose('other.json', 'dump')).notes.join(),
			/dump was not compared, because it is from another/,
		);
	});
});

describe('The changes since an earlier state, in modelled variants of a recording', () => {
	const compare = async (editBefore?, editNow?) => compareRuns(runOf(healthy, editBefore), runOf(broken, editNow));
	const withOtherPort = facts => (objectIn(facts.services, 'web').spec.ports[0].port = 81);
	/** Only the probe of the cart then fails, for no known reason. */
	const withoutCause = facts =>
		Object.assign(objectIn(facts.services, 'kube-dns').spec, { clusterIP: '10.96.0.10', clusterIPs: ['10.96.0.10'] });

	it('have the change on which the fault depends before later routine', async () => {
		const { report } = await compare(undefined, facts => {
			const web = objectIn(facts.deployments, 'web');
			Object.assign(web.metadata, { generation: 99 });
			Object.assign(web.spec, { replicas: 7 });
			const metadata = { name: 'blog', uid: 'new', creationTimestamp: new Date(facts.now).toISOString() };
			facts.namespaces.objects.push({ ...facts.namespaces.objects[0], metadata });
		});
		const [first, ...others] = listChanges(report);
		assert.equal(first, newAddress);
		assert.ok(others.includes('Deployment shop/web, replicas 1 → 7'), others.join('\n'));
		assert.ok(others.includes('Namespace blog was created'));
	});

	it('count a deletion, but not what could not be read', async () => {
		const deleted = await compare(undefined, facts => remove(facts.services, 'web'));
		assert.ok(listChanges(deleted.report).includes('Service shop/web was deleted'));
		const unread = await compare(undefined, facts => delete facts.deployments);
		const limited = await compare(undefined, facts => {
			remove(facts.services, 'web');
			facts.services.partial = { namespaces: ['kube-system'] };
		});
		for (const { report } of [unread, limited])
			assert.doesNotMatch(listChanges(report).join(), /shop\/web was deleted/);
	});

	it('offer no way back for what the API server would refuse', async () => {
		assert.deepEqual(listGuesses(await compare()), []);
	});

	it('offer the old value of a field, on the condition that it still has the present one', async () => {
		const run = await compare(withOtherPort, withoutCause);
		const [{ changes }] = listGuesses(run).map(({ putBack }) => putBack);
		assert.deepEqual(changes[0].edits, [{ path: ['spec', 'ports', 0, 'port'], from: 80, to: 81 }]);
	});

	it('offer no change that a likely cause does not concern', async () => {
		assert.deepEqual(listGuesses(await compare(withOtherPort)), []);
	});

	it('offer nothing for an object that another tool manages', async () => {
		const run = await compare(withOtherPort, facts => {
			withoutCause(facts);
			objectIn(facts.services, 'web').metadata.annotations = { 'meta.helm.sh/release-name': 'shop' };
		});
		assert.match(listChanges(run.report).join(), /port 81 → 80/);
		assert.deepEqual(listGuesses(run), []);
	});

	it('are no alarm and no guess if nothing fails', async () => {
		const present = runOf(healthy);
		const earlier = runOf(healthy, withOtherPort);
		const run = await compareRuns(earlier, present);
		assert.deepEqual(listChanges(run.report), ['Service shop/web, ports[0].port 81 → 80']);
		assert.equal(decideVerdict(run.report).exitCode, 0);
		assert.deepEqual(listGuesses(run), []);
	});
});
