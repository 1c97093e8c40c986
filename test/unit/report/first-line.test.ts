import assert from 'node:assert/strict';
import type { Report } from '../../../src/engine/report.ts';
import type { FoundCause } from '../../../src/model/cause.ts';
import { findingKey, type Finding } from '../../../src/model/finding.ts';
import { toText } from '../../../src/report/text.ts';

const sound = { reads: 'work', writes: 'work', windowMs: 10_000, members: 3, healthy: 3, tolerates: 1 } as const;

function findingOf(name: string, more: Partial<Finding> = {}): Finding {
	return {
		check: 'kubernetes/pod-not-ready',
		title: 'Pod is not ready',
		severity: 'error',
		message: `${name} fails.`,
		remedy: 'Fix the cause in the message.',
		subject: { kind: 'object', apiVersion: 'v1', kindName: 'Pod', namespace: 'shop', name },
		...more,
	};
}

function causeOf(finding: Finding, more: Partial<FoundCause>): FoundCause {
	const about = { cause: finding.check, title: 'Title', evidence: [], action: 'Act.', isFallback: false };
	return { ...about, because: 'the disk is slow', impact: 'load', explains: [findingKey(finding)], ...more };
}

function textOf(findings: readonly Finding[], more: Partial<Report> = { state: sound }): string {
	const verdicts = [...Map.groupBy(findings, ({ check }) => check)].map(([check, own]) => ({
		check,
		verdict: { kind: 'failed', findings: own } as const,
	}));
	return toText({ takenAt: 1, cluster: { id: '', name: '' }, members: [], notes: [], verdicts, ...more });
}

/** Its one or two lines. */
const headline = (text: string) => text.split('\n\n')[0].trimEnd();

describe('The headline of a report', () => {
	const kubernetes = { isReady: true, nodes: 3, readyNodes: 3 };

	const healthy = 'The cluster is up: 3 of 3 members are healthy. It tolerates 1 failure.';

	for (const [about, state] of [
		[{ state: sound }, healthy],
		[{ kubernetes }, 'The API server is up, and 3 of 3 nodes are ready.'],
	] as const) {
		it(`has an error before the state, and never an improvement (${Object.keys(about).join()})`, () => {
			assert.equal(headline(textOf([findingOf('web')], about)), `Error: web fails.\n${state}`);
			assert.equal(headline(textOf([findingOf('web', { isHygiene: true })], about)), state.replace('. ', '.\n'));
		});
	}

	const degraded = { ...sound, healthy: 2, tolerates: 0 };
	const down = { ...degraded, reads: 'fail', writes: 'fail' } as const;
	for (const [about, state] of [
		[{ state: sound, kubernetes }, 'The cluster is still serving requests.'],
		[{ state: degraded, kubernetes }, 'The cluster is up, but one more failure loses quorum.'],
		[{ state: sound, kubernetes: { isReady: false } }, 'etcd is up.'],
		[{ kubernetes }, 'The cluster is still serving requests.'],
		[{ state: down }, 'Reads and writes fail.'],
		[{ state: { ...sound, reads: 'unknown' } }, 'Quorum cannot tell whether the cluster is up.'],
	] as const) {
		it(`says "${state}" ${about.state === down ? 'before' : 'after'} a cause on a host`, () => {
			const web = findingOf('web');
			const causes = [causeOf(web, { effect: 'The API server on cp3 is down', impact: 'api-server', layer: 'host' })];
			const cause = 'The API server on cp3 is down because the disk is slow.';
			assert.equal(
				headline(textOf([web], { ...about, causes })),
				about.state === down ? `${state} ${cause}` : `${cause}\n${state}`,
			);
		});
	}

	it('says what one member means for redundancy', () => {
		const state = { ...sound, members: 1, healthy: 1, tolerates: 0 };
		assert.equal(
			headline(textOf([], { state })),
			'The cluster is up: its only etcd member is healthy.\nWith one member, etcd has no redundancy.',
		);
	});

	it('capitalizes a reason, but not a name at its start', () => {
		const member = findingOf('a', { subject: { kind: 'member', name: 'a', endpoint: 'http://a:2379' } });
		const start = (finding: Finding, because: string) =>
			textOf([finding], { causes: [causeOf(finding, { because })] }).split('\n')[0];
		assert.equal(start(findingOf('web'), 'a client is slow'), 'A client is slow.');
		assert.equal(start(findingOf('web'), 'etcd is slow'), 'etcd is slow.');
		assert.equal(start(member, 'a is not running'), 'a is not running.');
	});

	it('says that an outage has more than one cause', () => {
		const [a, b] = [findingOf('a'), findingOf('b')];
		const causes = [a, b].map(each => causeOf(each, { impact: 'outage' }));
		assert.equal(
			headline(textOf([a, b], { state: down, causes })),
			'Reads and writes fail because the disk is slow. There is 1 more cause.',
		);
	});

	it('does not say that the cluster works while its API server is not ready', () => {
		const text = textOf([], { state: sound, kubernetes: { isReady: false } });
		assert.equal(headline(text), 'The API server is not ready.\netcd is up.');
	});

	it('leaves improvements to one line at the end, which names their severity', () => {
		const findings = ['Any client can read the data', 'Client connections do not use TLS', 'Bugs'].map((title, index) =>
			findingOf('m0', { check: title, title, isHygiene: true, severity: index < 2 ? 'error' : 'info' }),
		);
		const slow = findingOf('disk', { severity: 'warning' });
		const text = textOf([slow, ...findings], { state: sound, causes: [causeOf(slow, {})] });
		assert.equal(headline(text), 'The disk is slow.\nThe cluster is up.');
		assert.doesNotMatch(text, /m0 fails/);
		assert.equal(
			text.split('\n').at(-3),
			'To improve (see --details): Any client can read the data (error), and 2 more.',
		);
	});

	it('gives only a cause of missing access as the reason why the cluster could not be checked', () => {
		const state = { ...sound, reads: 'unknown', writes: 'unknown' } as const;
		const slow = findingOf('disk', { check: 'etcd/slow-wal-fsync' });
		const refused = findingOf('login', { check: 'etcd/authentication-required' });
		const causes = [causeOf(slow, { impact: 'workloads' }), causeOf(refused, { because: 'etcd requires a password' })];
		assert.equal(
			headline(textOf([slow, refused], { state, causes })),
			'The cluster could not be checked because etcd requires a password. Also, the disk is slow.',
		);
		assert.equal(
			headline(textOf([slow], { state, causes })),
			'It is not known whether reads and writes work. Also, the disk is slow.',
		);
	});

	it('prefers the error that most can depend on, and counts equal ones', () => {
		const subject = { kind: 'object', apiVersion: 'v1', kindName: 'Node', name: 'node-1' } as const;
		const ofNodes = ['node-1', 'node-2'].map(name => findingOf(name, { check: 'kubernetes/node', subject }));
		assert.equal(
			headline(textOf([findingOf('web'), ...ofNodes])),
			`Error: node-1 fails. (1 more like this)\n${healthy}`,
		);
	});

	it('has only the title of a long message about the whole cluster', () => {
		const long = findingOf('web', { subject: { kind: 'cluster' }, message: 'It fails. '.repeat(30) });
		assert.equal(headline(textOf([long])), `Error: Pod is not ready.\n${healthy}`);
	});

	it('counts workloads without a ready pod, although no check knows why', () => {
		const unready = { ...kubernetes, unreadyWorkloads: 6 };
		assert.equal(
			headline(textOf([], { kubernetes: unready })),
			'6 workloads have no ready pod.\nThe API server is up, and 3 of 3 nodes are ready.',
		);
		assert.match(headline(textOf([], { state: sound, kubernetes: unready })) ?? '', /6 workloads have no ready pod/);
	});

	it('has a warning before the state, but no possible improvement', () => {
		assert.equal(headline(textOf([findingOf('web', { severity: 'warning' })])), `Warning: web fails.\n${healthy}`);
		assert.equal(
			headline(textOf([findingOf('web', { severity: 'warning', isHygiene: true })])),
			healthy.replace('. ', '.\n'),
		);
	});

	it('does not hide an error behind a cause that can wait', () => {
		const slow = findingOf('disk', { check: 'etcd/slow', severity: 'warning' });
		assert.equal(
			headline(textOf([slow, findingOf('web')], { state: sound, causes: [causeOf(slow, {})] })),
			'The disk is slow. Error: web fails.\nThe cluster is up.',
		);
	});

	it('has the whole cause, and the report has the sentence of each other one', () => {
		const [web, slow] = [findingOf('web'), findingOf('disk', { check: 'etcd/slow' })];
		const because = `the registry ${'very.'.repeat(15)}long.example has an unknown CA`;
		const causes = [causeOf(slow, {}), causeOf(web, { effect: 'web cannot start', because, impact: 'workloads' })];
		const text = textOf([web, slow], { state: sound, causes });
		assert.equal(headline(text), `web cannot start because ${because}.\netcd is up.`);
		assert.match(text, /^2\. Title \(can wait until morning\)\n {3}The disk is slow\.$/m);
	});
});

describe('The messages of a report', () => {
	const long = `Heading:\n* ${'a long reason '.repeat(30)}and its end.`;
	const words = (text: string) => text.replace(/\s+/g, ' ');

	it('are whole and wrapped, also with several lines', () => {
		const text = textOf([findingOf('web', { message: long })]);
		assert.match(headline(text) ?? '', /^Error: Pod is not ready \(1\): web\.\nThe cluster/);
		assert.ok(words(text).includes(words(long)), text);
		assert.deepEqual(
			text
				.split('\n')
				.slice(1)
				.filter(line => line.length > 100),
			[],
		);
	});

	it('give a group one whole message before its advice', () => {
		const text = textOf(['a', 'b', 'c', 'd', 'e'].map(name => findingOf(name, { message: `${name}: ${long}` })));
		const group = `Pod is not ready (5): a, b, c and 2 more [kubernetes/pod-not-ready] a: ${long} → Fix the cause`;
		assert.ok(words(text).includes(words(group)), text);
	});

	it('name a file without its folder, but the log of a pod with it', () => {
		for (const name of ['kubelet.log', 'etcd/0.log']) {
			const subject = { kind: 'file', document: `/logs/pods/${name}` } as const;
			assert.ok(textOf([findingOf(subject.document, { subject })]).includes(`error  ${name} fails.`));
		}
	});

	it('include the evidence that the action can refer to', () => {
		const web = findingOf('web');
		const evidence = ['One.', 'Two.', 'Three.', 'Four.', 'Five.'];
		const text = textOf([web], { state: sound, causes: [causeOf(web, { evidence })] });
		assert.ok(words(text).includes(evidence.join(' ')), text);
	});
});
