import assert from 'node:assert/strict';
import { inspectTexts, readCase } from '../../../support/case-texts.ts';

function inspectChanged(name: string, ...changes: [string | RegExp, string][]) {
	const text = changes.reduce((each, [from, to]) => each.replace(from, to), readCase(name).join('\n'));
	return inspectTexts({ 'a.txt': [text] });
}

describe('A later list of nodes', () => {
	it('ends a fault only if it can be of the same cluster', async () => {
		assert.equal((await inspectChanged('node-sees-only-itself', ['16h', '80d'])).code, 0);
		assert.equal((await inspectChanged('node-sees-only-itself', ['cp-3   Ready', 'cp-4   Ready'])).code, 0);
		const other = await inspectChanged('node-sees-only-itself');
		assert.equal(other.code, 1);
		assert.match(JSON.stringify(other.report), /a\.txt:8: .{1,99}another cluster/);
	});
});

describe('An address in a variable', () => {
	const reportWith = async (...changes: [string, string][]) =>
		JSON.stringify((await inspectChanged('variable-names-wrong-port', ...changes)).report);

	it('is compared with its Service, also in a URL, whose path is not kept', async () => {
		const report = await reportWith(['cache:6397', 'redis://cache.shop.svc.cluster.local:6397/hunter2']);
		assert.match(report, /CACHE_ADDR has port 6397/);
		assert.doesNotMatch(report, /hunter2/);
	});

	for (const [title, change] of Object.entries<[string, string]>({
		'the port is right': ['6397', '6379'],
		'the Service is headless': ['10.96.40.9', 'None      '],
		'the host is outside': ['cache:6397', 'cache.example.com:6397'],
		'it can be a login': ['CACHE_ADDR', 'CACHE_USER'],
		'it is a login': ['cache:6397', 'redis://cache:6397@stock:8080'],
	})) {
		it(`is not mentioned if ${title}`, async () => assert.doesNotMatch(await reportWith(change), /CACHE_/));
	}
});

describe('A Service with a named targetPort and a ready pod', () => {
	const service = readCase('pending-for-half-a-minute')
		.slice(-13)
		.join('\n')
		.replaceAll('api', 'web')
		.replace('8080/TCP', 'metrics/TCP');
	const causesWith = async (text: string) =>
		(await inspectChanged('variable-names-wrong-port', [/$/, `\n${text}`])).causes;

	it('has the wrong name if it has no endpoints, although the names of the ports are not shown', async () => {
		assert.match((await causesWith(service)).join(), /^kubernetes\/service-misses-pods: .*"metrics"/);
		assert.deepEqual(await causesWith(service.replace(/Endpoints: +/, '$&10.244.1.4:8080')), []);
	});
});

describe('The log of a component beside its ready pod', () => {
	const ended = { 'member.log': readCase('panic-node-to-member') };
	const listing = (name: string) => ({
		'pods.txt': [
			'$ kubectl get pods -n kube-system',
			'NAME        READY   STATUS    RESTARTS   AGE',
			`${name}   1/1     Running   0          3d`,
		],
	});

	it('is refuted only by a later row of that pod, and the report says so', async () => {
		const below = (name: string) => inspectTexts({ 'a.txt': [...ended['member.log'], ...listing(name)['pods.txt']] });
		const { causes, report } = await below('etcd-cp-1');
		assert.deepEqual(causes, []);
		assert.match(
			JSON.stringify(report),
			/Set aside: the error at a\.txt:\d+, because etcd-cp-1 is ready at a\.txt:\d+/,
		);
		assert.match((await below('coredns-1')).causes.join(), /^log\/process-ended/);
	});

	it('stays beside a row that is above it, or that has no date', async () => {
		const pods = listing('etcd-cp-1');
		for (const files of [{ ...ended, ...pods }, { 'a.txt': [...pods['pods.txt'], ...ended['member.log']] }]) {
			assert.match((await inspectTexts(files)).causes.join(), /^log\/process-ended/);
		}
	});
});

describe('The table of the services of Talos', () => {
	it('leads to the log of the service that waits, and shows no fault if all run', async () => {
		const name = 'talos-etcd-waits-for-its-spec';
		assert.match(JSON.stringify((await inspectChanged(name)).report), /--nodes=10\.0\.0\.11 logs etcd /);
		assert.deepEqual((await inspectChanged(name, [/Waiting +\?/, 'Running     OK'])).causes, []);
		assert.deepEqual((await inspectChanged(name, ['35m2s', '2s'])).causes, []);
	});
});

describe('Beside a ready application', () => {
	const pods = [
		'$ kubectl get pods -n shop',
		'NAME   READY   STATUS    RESTARTS   AGE',
		'web    1/1     Running   0          3d',
	];

	it('a failed service of Talos that no check knows is no all-clear', async () => {
		const table = readCase('talos-etcd-waits-for-its-spec')
			.slice(1, 3)
			.map(line => line.replace('Running', 'Failed '));
		assert.equal((await inspectTexts({ 'a.txt': [...pods, '$ talosctl services', ...table] })).code, 2);
	});

	it('a log that can be its own is no alarm', async () => {
		const log = [
			'level=error msg="dial tcp 10.96.4.4:5432: connect: connection refused"',
			'level=info msg="connected"',
		];
		const { code, report } = await inspectTexts({ 'pods.txt': pods, 'app.log': log });
		assert.equal(code, 0);
		assert.match(report.notes.join(), /Set aside: the error at app\.log:1, because the pods/);
		assert.equal((await inspectTexts({ 'pods.txt': pods, 'app.log': log.slice(0, 1) })).code, 1);
	});

	it('the first line quotes the error of a command, but only points to a table', async () => {
		const firstLine = async (...lines: string[]) =>
			(await inspectTexts({ 'a.txt': [...pods, ...lines] })).report.summary;
		assert.match(await firstLine('$ ssh db', 'ssh: odd trouble'), /^a\.txt:5 shows: ssh: odd trouble\. Ready/);
		assert.match(await firstLine('$ ./migrate', 'Failed: mysql -uroot -phunter2 -h db'), /-p\(removed\) -h db\. Ready/);
		const ofTable = await firstLine('$ dbctl list', 'NAME    STATUS   LOGIN', 'admin   Failed   hunter2');
		assert.match(ofTable, /a\.txt:5: /);
		assert.doesNotMatch(ofTable, /hunter2|not read/);
	});
});

describe('A Service whose only pod is pending', () => {
	it('is said to have no ready pod', async () => {
		const { report } = await inspectChanged('pending-for-half-a-minute');
		assert.match(JSON.stringify(report), /selects 1 pod, but it is not ready/);
	});
});
