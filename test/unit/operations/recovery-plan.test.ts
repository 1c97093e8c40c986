import assert from 'node:assert/strict';
import type { Assessed } from '../../../src/operations/recovery/assessment.ts';
import { actHostOf, type ActHost } from '../../../src/operations/recovery/act-host.ts';
import type { Decision } from '../../../src/operations/recovery/decide.ts';
import type { Plan } from '../../../src/operations/plan.ts';
import { planSummary } from '../../../src/operations/plan-summary.ts';
import type { HostLook } from '../../../src/operations/recovery/look.ts';
import { recoveryPlan, type PlanOrder } from '../../../src/operations/recovery/recovery-plan.ts';
import { restoreRankOf } from '../../../src/operations/recovery/restore-plan.ts';
import { unusedMembers } from '../../../src/operations/recovery/unused-members.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { lookWith as lookOf } from '../../support/host-answers.ts';

const debianUnit = `# /lib/systemd/system/etcd.service
[Unit]
Description=etcd
[Service]
Environment=DAEMON_ARGS=
Environment=ETCD_NAME=%H
Environment=ETCD_DATA_DIR=/var/lib/etcd/default
EnvironmentFile=-/etc/default/%p
Type=notify
ExecStart=/usr/bin/etcd $DAEMON_ARGS
`;
const debianVariables = `# comment
ETCD_DATA_DIR="/srv/etcd/"
ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.0.0.1:2380
ETCD_ADVERTISE_CLIENT_URLS='https://10.0.0.1:2379'
`;
const debian = {
	'service etcd.service': debianUnit,
	'environment /etc/default/etcd': debianVariables,
	'version /usr/bin/etcd': 'etcd Version: 3.5.16\n',
};

function assessed(name: string, look: HostLook): Assessed {
	return { host: { name, ssh: { name, destination: name, sudo: false } }, look, certificates: [], data: { files: [] } };
}

function hostOf(look: HostLook): ActHost {
	const host = actHostOf(assessed('cp-1', look), 'plan');
	assert.ok(typeof host !== 'string', String(host));
	return host;
}

function manifest(name: string, version = '3.6.1'): string {
	return `apiVersion: v1
kind: Pod
metadata: { name: etcd }
spec:
  containers:
  - image: registry.k8s.io/etcd:${version}-0
    command: [etcd, "--name=${name}", --data-dir=/var/lib/etcd, "--initial-advertise-peer-urls=http://${name.slice(0, 3)}:1", "--advertise-client-urls=http://${name.slice(0, 3)}:2"]
    volumeMounts: [{ name: d, mountPath: /var/lib/etcd }]
  volumes: [{ name: d, hostPath: { path: /var/lib/etcd } }]
`;
}

const live = 'file /etc/kubernetes/manifests/etcd.yaml';
const file = { path: '/s.db', bytes: 1, sha256: 'ab', revision: 1, keys: 1, hasTrailer: true };

describe('A host that a plan changes', () => {
	it('has no unit with a script, and no WAL among its other files', () => {
		const refusal = (unit: string) =>
			actHostOf(assessed('cp-1', lookOf({ ...debian, 'service etcd.service': unit })), 'plan');
		assert.match(String(refusal(debianUnit.replace('/usr/bin/etcd', "/bin/sh -c 'exec etcd'"))), /script/);
		assert.match(String(refusal(debianUnit.replace('$DAEMON_ARGS', '--wal-dir=/srv/etcd'))), /cannot be moved aside/);
	});

	it('has no unit that would force a new cluster at each start', () => {
		const unit = debianUnit.replace('$DAEMON_ARGS', '--force-new-cluster');
		assert.match(
			String(actHostOf(assessed('cp-1', lookOf({ ...debian, 'service etcd.service': unit })), 'plan')),
			/Remove that setting/,
		);
	});

	it('gets other settings through its configuration file, unless that is JSON', () => {
		const settings = { name: 'a', 'data-dir': '/d', 'initial-advertise-peer-urls': 'p', 'advertise-client-urls': 'c' };
		const unit = debianUnit.replace('$DAEMON_ARGS', '--config-file=/etcd.yml');
		const refusal = (text: string) =>
			hostOf(lookOf({ ...debian, 'service etcd.service': unit, 'config /etcd.yml': text })).runs.ignoresFlags;
		assert.equal(
			refusal(
				Object.entries(settings)
					.map(pair => pair.join(': '))
					.join('\n'),
			),
			undefined,
		);
		assert.match(refusal(JSON.stringify(settings)) ?? '', /--config-file/);
	});

	it('can have any name of the unit, and any folder of manifests', () => {
		const { runs } = hostOf({ ...lookOf(debian), unit: 'etcd3.service' });
		assert.match(runs.fence.argv.join(' '), /systemctl stop etcd3\.service.*etcd3\.service\.d/);
		const pod = hostOf({ ...lookOf({ [live]: manifest('cp1') }), manifestFolder: '/pods', liveManifests: [] });
		assert.equal(pod.runs.start.argv.at(-1), '/pods/etcd.yaml');
	});

	it('restores best with its own tool of the version of the data, then with its image', () => {
		const rankOf = (version: string, tools: HostLook['tools']) =>
			restoreRankOf(hostOf({ ...lookOf({ [live]: manifest('cp1', version) }), tools }));
		assert.equal(rankOf('3.6.1', { etcdutl: '3.6.4' }), 2);
		assert.equal(rankOf('3.5.9', { etcdutl: '3.6.4' }), 0);
		assert.equal(rankOf('3.4.9', { etcdctl: '3.4.30' }), 2);
		assert.equal(rankOf('3.6.1', { etcdctl: '3.6.1' }), 0, 'it cannot any more');
		assert.equal(rankOf('3.5.9', { etcdutl: '3.6.4', ctr: '' }), 1);
	});
});

const decision: Decision = {
	comparison: { ranked: [], members: [], unseen: [], hasMajority: false, twice: [] },
	ranking: [],
	ways: [],
	unknown: [],
	unlisted: [],
	unread: [],
	discarded: [],
};
const order: PlanOrder = {
	id: 'plan',
	createdAt: 0,
	cluster: { name: 'k', id: 'c1', isProduction: false },
	restoredId: () => '',
};

function idsOf(plan: Plan | string): string[] {
	assert.ok(typeof plan !== 'string', String(plan));
	return plan.steps.map(({ id }) => id);
}

describe('A recovery of kubeadm nodes', () => {
	const nodes = ['cp1', 'cp2', 'cp3'].map(name =>
		assessed(
			name,
			lookOf({
				'entries /etc/kubernetes/quorum-recovery/stopped': 'kube-apiserver.yaml',
				'file /etc/kubernetes/manifests/etcd.yaml': manifest(name),
			}),
		),
	);
	const start = { kind: 'start', reasons: [], losses: [] } as const;
	const usable = (name: string): Decision => ({
		...decision,
		ranking: [{ host: name, rank: { obstacles: [] } }] as never,
	});

	it('starts a member whose manifest was moved away, also by hand if it is not found', () => {
		const moved = lookOf({ 'moved /root/backup/etcd.yaml': manifest('cp1') });
		assert.deepEqual([moved.supervisor, moved.manifest?.isLive], ['static-pod', false]);
		const stepsFor = (look: HostLook) => {
			const plan = recoveryPlan(start, usable('cp1'), [assessed('cp1', look)], order);
			assert.ok(typeof plan !== 'string');
			return plan.steps.map(({ id }) => id);
		};
		assert.deepEqual(stepsFor(moved), ['start-cp1', 'running-cp1', 'healthy', 'space']);
		assert.deepEqual(stepsFor(lookOf({})), ['start-by-hand-cp1']);
	});

	it('starts a member with a configuration file that it cannot change, but adds no flags to it', () => {
		const hosts = [assessed('cp1', { ...lookOf(debian), configFile: '/etc/etcd.yml' })];
		assert.equal(idsOf(recoveryPlan(start, usable('cp1'), hosts, order))[0], 'start-cp1');
		const force = { ...start, kind: 'force-new-cluster', from: 'cp1' } as const;
		assert.match(String(recoveryPlan(force, decision, hosts, order)), /--config-file/);
	});

	const gone = {
		host: { name: 'cp4', ssh: { name: 'cp4', destination: 'cp4', sudo: false } },
		unreachable: 'No route.',
	};
	const plan = recoveryPlan(
		{ kind: 'force-new-cluster', from: 'cp3', reasons: ['cp3 has the latest data.'], losses: ['Some writes.'] },
		decision,
		[...nodes, gone],
		order,
	);
	assert.ok(typeof plan !== 'string', String(plan));

	it('fits on a screen, explains unused members, and ends with possible losses', () => {
		const lines = planSummary(plan).split('\n');
		assert.ok(lines.length <= 32, lines.join('\n'));
		assert.ok(
			lines.includes('- cp1 is not used: it has no etcd data.') && lines.includes('- cp4 is not used: No route.'),
		);
		assert.deepEqual(lines.slice(-2), ['Possible data loss', '- Some writes.']);
	});

	const restore = { kind: 'restore-snapshot', reasons: [], losses: [] } as const;
	const restored = recoveryPlan(restore, decision, nodes, { ...order, file });

	it('checks before it copies or moves data, and before it adds a voter', () => {
		const precheckOf = (prefix: string) => JSON.stringify(plan.steps.find(({ id }) => id.startsWith(prefix))?.precheck);
		assert.match(precheckOf('check-'), /has no leader.*programs.*enough space.*container runtime/);
		assert.match(precheckOf('back-up-'), /enough space for the copy/);
		assert.match(precheckOf('clear-'), /etcd is not running/);
		assert.match(precheckOf('add-'), /"healthy"/);
		assert.match(precheckOf('promote-'), /"caught-up"/);
	});

	it('checks all hosts and restores the file, then stops the API servers, then etcd', () => {
		assert.deepEqual([...new Set(idsOf(restored).map(id => id.replace(/-cp\d$/, '')))].slice(0, 6), [
			...['check', 'bring', 'restore-by-hand', 'restore', 'stop-control-plane', 'fence'],
		]);
		assert.deepEqual(idsOf(restored).slice(0, 3), ['check-cp1', 'check-cp2', 'check-cp3']);
	});

	it('continues above the present revision, which an earlier restore has raised', () => {
		const ranking = [{ host: 'cp1', rank: { obstacles: [], revision: 1_000_000_501 } }] as never;
		const again = recoveryPlan(restore, { ...decision, ranking }, nodes, { ...order, file }) as Plan;
		assert.match(again.steps.find(({ id }) => id === 'restore-cp1')?.command ?? '', / 2000000500 /);
	});

	it('proves first that the data of each member that rejoins can be moved', () => {
		const checked = plan.steps.filter(({ precheck }) => JSON.stringify(precheck ?? '').includes('can be moved aside'));
		assert.deepEqual(
			checked.map(({ id }) => id),
			['check-cp1', 'check-cp2'],
		);
	});

	it('asks to stop API servers that are on other hosts', () => {
		const external = (isKubernetes: boolean) =>
			idsOf(
				recoveryPlan(restore, decision, [assessed('e1', lookOf(debian))], {
					...order,
					file: { ...file, isKubernetes },
				}),
			);
		assert.match(external(true).join(' '), /stop-api-servers-by-hand fence-e1/);
		assert.doesNotMatch(external(false).join(' '), /api-servers/);
	});

	it('brings writes back before the other members rejoin', () => {
		assert.match(idsOf(plan).join(' '), /alone-cp3 restart-cp3 clear-cp1 .* promote-cp1 restart-cp1 clear-cp2/);
	});

	it('waits until a voter that is not in the hosts file is stopped', () => {
		const unlisted = [{ id: '9', name: 'cp9', peerUrls: [], clientUrls: ['http://cp9:2'], isLearner: false }];
		const made = recoveryPlan(restore, { ...decision, unlisted }, nodes, { ...order, file });
		assert.match(idsOf(made).join(' '), /fence-by-hand-cp9 stop-control-plane-cp1/);
		const { postcheck } = (made as Plan).steps.find(({ id }) => id === 'fence-by-hand-cp9') ?? {};
		assert.deepEqual(postcheck, { kind: 'etcd', endpoints: ['http://cp9:2'], question: { name: 'silent' } });
	});

	it('stops once for all hosts that it gives up, and ends with the commands that join them again', () => {
		const voter = (name: string) => ({
			id: name,
			name,
			peerUrls: [],
			clientUrls: [`http://${name}:2`],
			isLearner: false,
		});
		const unlisted = [voter('cp8'), voter('cp9')];
		const made = recoveryPlan(restore, { ...decision, unlisted }, nodes, { ...order, file }) as Plan;
		const fences = made.steps.filter(({ id }) => id.startsWith('fence-by-hand'));
		assert.deepEqual(
			fences.map(({ postcheck }) => postcheck),
			[{ kind: 'etcd', endpoints: ['http://cp8:2', 'http://cp9:2'], question: { name: 'silent' } }],
		);
		const [, end = ''] = runbook(made).split('## After the plan');
		assert.match(
			end,
			/Run on cp8:[^]*kubeadm reset[^]*Run on cp9:[^]*kubeadm reset[^]*kubectl delete node -- cp8 cp9[^]*--print-join-command/,
		);
		assert.doesNotMatch(runbook(restored as Plan), /After the plan/);
	});

	it('waits for voters that only the snapshot knows, unless they were removed or are of another cluster', () => {
		const voter = (name: string) => ({
			id: name,
			name,
			peerUrls: [`http://${name}:1`],
			clientUrls: [],
			isLearner: false,
		});
		const stopped = (names: readonly string[], removedIds: readonly string[] = []) => {
			const identity = { clusterId: 'c1', memberIds: [], revision: 1, removedIds };
			const known = { ...decision, comparison: { ...decision.comparison, identity } };
			const made = recoveryPlan(restore, known, nodes, { ...order, file: { ...file, members: names.map(voter) } });
			return idsOf(made).filter(id => id.startsWith('fence-by-hand-'));
		};
		assert.deepEqual(stopped(['cp1', 'cp8']), ['fence-by-hand-cp8']);
		assert.deepEqual(stopped(['cp1', 'cp8'], ['cp8']), []);
		assert.deepEqual(stopped(['cp7', 'cp8']), []);
	});

	it('quotes the names of members in commands', () => {
		const odd = ['cp1 $(id)', 'cp2 $(id)'].map(name => assessed(name.slice(0, 3), lookOf({ [live]: manifest(name) })));
		const text = runbook(recoveryPlan(restore, decision, odd, { ...order, file }) as Plan);
		assert.match(text, /^etcdutl snapshot restore .* '--name=cp1 \$\(id\)' /m);
		assert.match(text, /member add 'cp2 \$\(id\)' --learner/);
	});

	it('ends only if all members are healthy voters with the same data', () => {
		const { postcheck } = plan.steps.find(({ id }) => id === 'healthy') ?? {};
		assert.match(JSON.stringify(postcheck), /"healthy".*"member-listed".*"CORRUPT".*"same-data"/);
	});

	it('does not stop a member with a leader, or its API server', () => {
		const fences = plan.steps.filter(({ id }) => /^(fence|stop-control-plane)-cp[123]$/.test(id));
		assert.equal(fences.length, 6);
		assert.ok(fences.every(({ precheck }) => precheck?.kind === 'ssh' && /has no leader/.test(precheck.holds)));
	});
});

describe('The note about a member whose copy is torn', () => {
	const noteOf = (hasLeader: boolean, kind: string) =>
		unusedMembers(
			{ kind: 'restore-snapshot' },
			{ ranking: [{ host: 'cp-1', rank: { obstacles: [{ kind, message: 'Obstacle.' }] } }] },
			[{ ...assessed('cp-1', lookOf(debian)), hasLeader }],
		).join();

	it('does not blame its data while it has a leader in this cluster', () => {
		assert.match(noteOf(true, 'being-written'), /runs and has a leader/);
		assert.match(noteOf(false, 'being-written'), /Obstacle/);
		assert.match(noteOf(true, 'other-cluster'), /Obstacle/);
	});
});
