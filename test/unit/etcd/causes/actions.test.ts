import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import type { CommandAccess } from '../../../../src/app/command-writer.ts';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { commandOf } from '../../../../src/engine/commands.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { readObject } from '../../../../src/kubernetes/client/read-object.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { stepsInMarkdown } from '../../../../src/report/markdown-steps.ts';
import { toText } from '../../../../src/report/text.ts';
import { actionsOf } from '../../../../src/vscode/findings/finding-actions.ts';
import {
	answering,
	each,
	except,
	factsOf,
	ids,
	memberListOf,
	memberOf,
	now,
	silent,
	statusOf,
} from '../../../support/facts.ts';
import { controlPlaneOf } from '../../../support/quorum-kubernetes.ts';
import { runOf } from '../../vscode/run-of.ts';

function reportOf(overrides: Partial<Facts>, access: CommandAccess = {}) {
	const options = { settings: defaultSettings, only: [], access };
	return judgeRun({ facts: factsOf(overrides), gaps: {} }, { name: '' }, options, now).report;
}

const causesOf = (...args: Parameters<typeof reportOf>) => explain(reportOf(...args)).causes;
const commandsOf = (...args: Parameters<typeof reportOf>) =>
	(causesOf(...args)[0]?.steps ?? [])
		.flatMap(step => [step, ...(step.byHand ?? [])])
		.flatMap(step => step.commands ?? []);

/** Titles of the editor's actions for the first cause, and for each of its findings. */
function buttonsOf(overrides: Partial<Facts>): string[] {
	const run = { ...runOf({ key: 'a' }), report: reportOf(overrides) };
	const [cause] = explain(run.report).causes;
	assert.ok(cause);
	const actions = [cause, ...cause.findings].flatMap(about => actionsOf(run, about));
	return [...new Set(actions.map(({ title }) => title).filter(title => title.endsWith('…')))];
}

const statuses = each(index => statusOf(index));
const reads = each(() => ({ tookMs: 2 }));
const refused = (index: number) => silent(index, 'tcp', 'connect ECONNREFUSED');
const alarmLeft = { alarms: each(() => [{ memberId: ids[1] ?? '', alarm: 'NOSPACE' as const }]) };
const otherHash = { hash: 7, hashRevision: 1000, compactRevision: 900, revision: 1000 };
const differs = { hashes: except(factsOf().hashes, 1, answering(1, otherHash)) };
const withoutPeer = (id: string | undefined) => factsOf().peerConnections.filter(({ memberId }) => memberId !== id);

describe('Commands of actions', () => {
	it('start with the plan, and have the flags of the connection', () => {
		const [plan, byHand] = commandsOf(alarmLeft, { etcd: { caFile: '/my ca.crt', user: 'ops' }, passwordFile: 'pw' });
		assert.match(
			plan ?? '',
			/^quorum alarm disarm --endpoints=\S+,\S+,\S+ '--cacert=\/my ca.crt' --user=ops --password-file=pw --cluster=\w+ --unlock$/,
		);
		assert.equal(byHand, "etcdctl --endpoints=http://127.0.0.1:2379 '--cacert=/my ca.crt' --user=ops alarm disarm");
	});

	it('defragment the voters that were not queried, too', () => {
		const full = answering(0, statusOf(0, { dbSizeBytes: 99, dbSizeInUseBytes: 5, quotaBytes: 100 }));
		const commands = commandsOf({ ...alarmLeft, statuses: [full], linearizableReads: reads.slice(0, 1) });
		assert.equal(new Set(commands.filter(command => command.endsWith(' defrag'))).size, 3);
	});

	it('use root, without the password file of a user who is denied maintenance', () => {
		const hashes = [0, 1, 2].map(index => silent(index, 'permission', 'permission denied'));
		const commands = commandsOf({ ...alarmLeft, hashes }, { etcd: { user: 'app' }, passwordFile: 'pw' });
		assert.deepEqual(
			commands.map(command => /--user=\S+( --password-file)?/.exec(command)?.[0]),
			['--user=root', '--user=root'],
		);
	});

	it('unset the variables that etcdctl refuses together with a flag', () => {
		const [, byHand] = commandsOf(alarmLeft, {
			etcd: { user: 'ops' },
			variables: ['ETCDCTL_ENDPOINTS', 'ETCDCTL_USER'],
		});
		assert.equal(byHand, 'env -u ETCDCTL_ENDPOINTS etcdctl --endpoints=http://127.0.0.1:2379 alarm disarm');
	});

	it('run in the etcd pod, or on its node for a recording', () => {
		const etcdFlags = ['--trusted-ca-file=/ca', '--cert-file=/crt', '--key-file=/key'];
		const objects = controlPlaneOf('cp-1', { etcdFlags }).flatMap(object => readObject(object) ?? []);
		const facts = { ...alarmLeft, pods: { served: true, objects } };
		const stepOf = (access: CommandAccess) =>
			causesOf(facts, access).find(({ cause }) => cause === 'etcd/alarm-left')?.steps[0];
		const withoutCertificate = stepOf({ kubernetes: { context: 'prod' } });
		assert.match(
			withoutCertificate?.commands?.join() ?? '',
			/^quorum alarm disarm --context=prod --route=exec --cluster=\w+ --unlock$/,
		);
		assert.match(
			withoutCertificate?.byHand?.[0]?.commands?.join() ?? '',
			/^kubectl --context=prod --namespace=kube-system exec etcd-cp-1 --container=etcd -- etcdctl --endpoints=\S+ --cacert=\S+ --cert=\S+ --key=\S+ alarm disarm$/,
		);
		assert.match(
			stepOf({ kubernetes: { context: 'prod' }, etcd: { caFile: 'ca' } })?.commands?.join() ?? '',
			/^quorum alarm disarm --context=prod --cacert=ca /,
		);
		const stopping = commandsOf({ ...differs, pods: facts.pods }, { kubernetes: {} }).filter(each =>
			each.includes('etcdctl'),
		);
		assert.deepEqual(
			stopping.map(command => command.split(' ')[0]),
			['crictl', 'crictl'],
		);
		assert.equal(stepOf({})?.host, 'cp-1');
		assert.match(
			stepOf({})?.commands?.join() ?? '',
			/^crictl exec "\$\(crictl ps --quiet '--name=\^etcd\$'\)" etcdctl /,
		);
	});

	it('ask for the certificates that a recording does not have', () => {
		const secure = JSON.parse(JSON.stringify(factsOf(alarmLeft)).replaceAll('http://', 'https://'));
		assert.match(causesOf(secure)[0]?.steps[0]?.text ?? '', /^Export ETCDCTL_CACERT/);
		assert.equal(causesOf(secure, { etcd: { caFile: 'ca' } })[0]?.steps[0]?.kind, 'plan');
	});

	it('keep the name of a member as one word, and are not wrapped', () => {
		const name = "cp 2 $(id) 'x'";
		const members = [memberOf(0), memberOf(1, { name }), memberOf(2)];
		const facts = { ...differs, memberLists: each(() => memberListOf({ members })) };
		const add = commandsOf(facts).find(command => command.includes('member add')) ?? '';
		const words = spawnSync('sh', ['-c', `printf '%s\\n' ${add}`], { encoding: 'utf8' }).stdout.split('\n');
		assert.equal(words[4], name);
		assert.ok(toText(reportOf(facts), { details: true }).includes(` ${add}\n`));
	});

	it('in remedies get the options of the connection once', () => {
		const text = toText(
			reportOf({
				snapshots: [],
				statuses: each(index => statusOf(index, { isLearner: index === 2 })),
				memberLists: each(() =>
					memberListOf({ members: [memberOf(0), memberOf(1), memberOf(2, { isLearner: true })] }),
				),
			}),
			{ details: true },
		);
		assert.match(text, /that changes this cluster:\n {2}--endpoints=\S+ --cluster=\w+ --unlock\n/);
	});

	it('do not run while a variable is not set', () => {
		const command = commandOf(['echo', { variable: 'DATA_DIR', after: '/member' }]);
		const run = (env: object) => spawnSync('/bin/sh', ['-c', command], { encoding: 'utf8', env: { ...env } }).stdout;
		assert.deepEqual([run({}), run({ DATA_DIR: '/a  b' })], ['', '/a  b/member\n']);
	});

	it('stay code in Markdown, and names stay text', () => {
		assert.deepEqual(stepsInMarkdown([{ kind: 'manual', text: 'Set `--a` on <b>.', commands: ["echo '```'"] }]), [
			'1. Set `--a` on &lt;b&gt;.',
			'   ````sh',
			"   echo '```'",
			'   ````',
		]);
	});
});

describe('Members that respond are not taken for the truth', () => {
	it('if one lists only itself', () => {
		const [cause] = causesOf({
			statuses: [answering(0, statusOf(0)), refused(1), refused(2)],
			linearizableReads: [answering(0, { tookMs: 2 }), refused(1), refused(2)],
			memberLists: [answering(0, memberListOf({ members: [memberOf(0)] }))],
		});
		assert.equal(cause?.cause, 'etcd/forced-new-cluster');
		assert.deepEqual(
			cause.steps.map(({ kind }) => kind),
			['run', 'manual', 'manual', 'manual', 'manual', 'stop', 'manual', 'start', 'plan'],
		);
		assert.deepEqual(
			cause.steps.at(-1)?.members?.map(({ name }) => name),
			['m0'],
		);
	});

	for (const raftTerm of [1, 99]) {
		it(`if one is empty and alone in term ${raftTerm}, one is off, and the third one has no leader`, () => {
			const empty = statusOf(0, { raftTerm, revision: 2, raftIndex: 9, raftAppliedIndex: 9 });
			const causes = causesOf({
				statuses: [answering(0, empty), refused(1), answering(2, statusOf(2, { leaderId: '0' }))],
				linearizableReads: [
					answering(0, { tookMs: 2 }),
					refused(1),
					silent(2, 'etcd', 'etcdserver: request timed out'),
				],
				memberLists: [answering(0, memberListOf({ members: [memberOf(0)] })), refused(1), answering(2, memberListOf())],
				peerConnections: withoutPeer(ids[1]),
			});
			const steps = causes.flatMap(cause => cause.steps).filter(({ kind }) => kind !== 'manual');
			assert.deepEqual(
				steps.map(({ kind, members }) => `${kind} ${members?.map(({ name }) => name)}`),
				['start m1'],
			);
			assert.match(causes[0]?.action ?? '', /Remove no member and move no data.*Diagnose again/);
		});
	}

	it('if the member with another cluster ID has more data', () => {
		const old = answering(1, statusOf(1, { clusterId: 'abc', revision: 90_000 }));
		const [cause] = causesOf({ statuses: except(statuses, 1, old) });
		assert.equal(cause?.cause, 'etcd/own-cluster');
		assert.match(cause.action, /^Stop all clients, and remove no member and no data yet/);
	});
});

describe('A stopped member', () => {
	it('is not started with --force-new-cluster', () => {
		const down = {
			statuses: except(statuses, 2, refused(2)),
			linearizableReads: except(reads, 2, refused(2)),
			peerConnections: withoutPeer(ids[2]),
		};
		const firstStepWith = (value: string) => {
			const spec = {
				document: 'etcd.yaml',
				component: 'etcd',
				memberName: 'm2',
				flags: { 'force-new-cluster': value },
			};
			return causesOf({ ...down, manifests: [spec] })[0]?.steps[0]?.text ?? '';
		};
		assert.match(firstStepWith('true'), /^Remove `--force-new-cluster` from the configuration of m2/);
		assert.match(firstStepWith('false'), /^Find out why m2 stopped/);
	});
});

describe('Independent faults', () => {
	it('are each named, and the stopped voter is started first', () => {
		const causes = causesOf({
			...differs,
			alarms: each(() => [{ memberId: ids[1] ?? '', alarm: 'CORRUPT' as const }]),
			statuses: except(statuses, 2, refused(2)),
			linearizableReads: except(reads, 2, refused(2)),
			peerConnections: withoutPeer(ids[2]),
		});
		assert.deepEqual(
			causes.map(({ because }) => because),
			['m2 is not running', 'the data on m1 differs from the majority'],
		);
		// One intact member is no quorum, so the other one keeps its data for now.
		assert.match(causes[1]?.action ?? '', /Remove no member and move no data/);
		assert.ok(causes[1]?.steps.every(({ kind }) => kind === 'manual'));
	});
});

describe('The editor', () => {
	it('opens the plan of the action', () => {
		assert.deepEqual(buttonsOf(alarmLeft), ['Disarm Alarm…']);
		assert.deepEqual(buttonsOf(differs), ['Replace Member…']);
	});

	it('does not offer to replace the only member with the data', () => {
		const more = except(statuses, 1, answering(1, statusOf(1, { revision: 90_000 })));
		assert.deepEqual(buttonsOf({ ...differs, statuses: more }), []);
	});

	it('offers no recovery for members from before a restore', () => {
		const members = [0, 1, 2].flatMap(index => [memberOf(index), memberOf(index, { id: `dead${index}` })]);
		const facts = {
			memberLists: each(() => memberListOf({ members })),
			statuses: each(index => statusOf(index, { version: '3.7.3', leaderId: '0' })),
		};
		assert.equal(causesOf(facts)[0]?.cause, 'etcd/members-left-from-restore');
		assert.deepEqual(buttonsOf(facts), []);
	});
});
