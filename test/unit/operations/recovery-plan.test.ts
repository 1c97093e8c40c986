import assert from 'node:assert/strict';
import type { Assessed } from '../../../src/operations/recovery/assessment.ts';
import { actHostOf, type ActHost } from '../../../src/operations/recovery/act-host.ts';
import type { Decision } from '../../../src/operations/recovery/decide.ts';
import { backUpStep } from '../../../src/operations/recovery/force-plan.ts';
import { planSummary } from '../../../src/operations/plan-summary.ts';
import { readLook, type HostLook } from '../../../src/operations/recovery/look.ts';
import { recoveryPlan, type PlanOrder } from '../../../src/operations/recovery/recovery-plan.ts';
import { restoreSteps, restoreToolOf, type RestorableFile } from '../../../src/operations/recovery/restore-plan.ts';
import { runbook } from '../../../src/operations/runbook.ts';

function lookOf(entries: Readonly<Record<string, string>>): HostLook {
	const lines = Object.entries({ hostname: 'node-1\n', ...entries });
	return readLook(lines.map(([name, text]) => `${name}\t${Buffer.from(text).toString('base64')}\n`).join(''));
}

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
	unit: debianUnit,
	'environment /etc/default/etcd': debianVariables,
	version: 'etcd Version: 3.5.16\n',
};

function assessed(name: string, look: HostLook): Assessed {
	return { host: { name, ssh: { name, destination: name, sudo: false } }, look, certificates: [] };
}

function hostOf(look: HostLook): ActHost {
	const host = actHostOf(assessed('cp-1', look), 'plan');
	assert.ok(typeof host !== 'string', String(host));
	return host;
}

describe('Facts about a host', () => {
	it('include variables, environment files, and specifiers of systemd', () => {
		const look = lookOf(debian);
		assert.equal(look.supervisor, 'systemd');
		assert.equal(look.version, '3.5.16');
		assert.deepEqual(look.flags, {
			name: 'node-1',
			'data-dir': '/srv/etcd/',
			'initial-advertise-peer-urls': 'https://10.0.0.1:2380',
			'advertise-client-urls': 'https://10.0.0.1:2379',
		});
		assert.equal(hostOf(look).dataDir, '/srv/etcd');
	});

	it('prefer flags to variables, and a configuration file to both', () => {
		const running = {
			'process 7': 'etcd\0--name\0a\0--data-dir=/d\0',
			'variables 7': 'ETCD_NAME=b\nETCD_WAL_DIR=/w\n',
		};
		assert.deepEqual(lookOf(running).flags, { name: 'a', 'data-dir': '/d', 'wal-dir': '/w' });
		const config = 'name: c\ndata-dir: /c\ninitial-cluster-state: existing\n';
		assert.equal(lookOf({ ...running, 'config /etc/etcd.yml': config }).flags['name'], 'c');
	});

	it('exclude changes of an earlier recovery to the unit', () => {
		const added = `${debianUnit}
# /etc/systemd/system/etcd.service.d/override.conf
[Service]
ExecStart=
ExecStart=/opt/etcd \\
  --name=x

# /etc/systemd/system/etcd.service.d/zz-quorum-join.conf
[Service]
ExecStart=
ExecStart=/opt/etcd --name=x --initial-cluster-state=existing
`;
		assert.equal(lookOf({ ...debian, unit: added }).execStart, '/opt/etcd --name=x');
	});

	it('cannot be used if flags cannot be added or the WAL is elsewhere', () => {
		const refusal = (unit: string) => actHostOf(assessed('cp-1', lookOf({ ...debian, unit })), 'plan');
		assert.match(
			String(refusal(debianUnit.replace('/usr/bin/etcd', "/bin/sh -c 'exec etcd'"))),
			/the unit starts etcd with a script/,
		);
		assert.match(String(refusal(debianUnit.replace('$DAEMON_ARGS', '--config-file=/e'))), /--config-file/);
		assert.match(String(refusal(debianUnit.replace('$DAEMON_ARGS', '--wal-dir=/w'))), /--wal-dir/);
	});
});

describe('The restore tool', () => {
	const manifest = (version: string) => `apiVersion: v1
kind: Pod
spec:
  containers:
  - image: registry.k8s.io/etcd:${version}-0
    command: [etcd, --name=a, --data-dir=/var/lib/etcd, "--initial-advertise-peer-urls=http://a:1", "--advertise-client-urls=http://a:2"]
`;
	const toolFor = (version: string, tools: Readonly<Record<string, string>>) =>
		restoreToolOf(
			hostOf(
				lookOf({
					'file /etc/kubernetes/manifests/etcd.yaml': manifest(version),
					...Object.fromEntries(Object.entries(tools).map(([name, text]) => [`tool ${name}`, text])),
				}),
			),
		);

	it('matches the version of the data, or is undefined', () => {
		const etcdutl = 'etcdutl version: 3.6.4\n';
		assert.deepEqual(toolFor('3.6.1', { etcdutl }), { kind: 'etcdutl' });
		assert.equal(toolFor('3.5.9', { etcdutl }), undefined);
		assert.deepEqual(toolFor('3.4.9', { etcdctl: 'etcdctl version: 3.4.30' }), { kind: 'etcdctl' });
		assert.equal(toolFor('3.6.1', { etcdctl: 'etcdctl version: 3.6.1' }), undefined, 'it cannot any more');
		assert.deepEqual(toolFor('3.5.9', { etcdutl, ctr: 'yes' }), {
			kind: 'ctr',
			image: 'registry.k8s.io/etcd:3.5.9-0',
			program: 'etcdutl',
		});
	});
});

const decision: Decision = {
	comparison: { ranked: [], members: [], unseen: [], hasMajority: false, twice: [] },
	ranking: [],
	ways: [],
	unknown: [],
	discarded: [],
};
const order: PlanOrder = {
	id: 'plan',
	createdAt: 0,
	cluster: { name: 'k', id: 'c1', isProduction: false },
	restoredId: () => '',
};

describe('A recovery of kubeadm nodes', () => {
	const manifest = (name: string) => `apiVersion: v1
kind: Pod
spec:
  containers:
  - image: registry.k8s.io/etcd:3.6.1-0
    command: [etcd, --name=${name}, --data-dir=/var/lib/etcd, "--initial-advertise-peer-urls=http://${name}:1", "--advertise-client-urls=http://${name}:2"]
`;
	const nodes = ['cp1', 'cp2', 'cp3'].map(name =>
		assessed(name, lookOf({ apiserver: 'yes', 'file /etc/kubernetes/manifests/etcd.yaml': manifest(name) })),
	);
	const start = { kind: 'start', reasons: [], losses: [] } as const;
	const usable = (name: string): Decision => ({
		...decision,
		ranking: [{ host: name, rank: { obstacles: [] } }] as never,
	});

	it('starts a member whose manifest was moved away, also by hand if it is not found', () => {
		const moved = lookOf({ 'moved /root/backup/etcd.yaml': manifest('cp1') });
		assert.deepEqual([moved.supervisor, moved.manifest?.isLive], ['static-pod', false]);
		assert.equal(lookOf({ ...debian, 'moved /root/etcd.yaml': manifest('cp1') }).supervisor, 'systemd');
		const stepsFor = (look: HostLook) => {
			const plan = recoveryPlan(start, usable('cp1'), [assessed('cp1', look)], order);
			assert.ok(typeof plan !== 'string');
			return plan.steps.map(({ id }) => id);
		};
		assert.deepEqual(stepsFor(moved), ['start-cp1', 'healthy', 'space']);
		assert.deepEqual(stepsFor(lookOf({})), ['start-by-hand-cp1']);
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

	it('checks before it copies or moves data, and before it adds a voter', () => {
		const file = { path: '/s.db', bytes: 1, sha256: 'ab', revision: 1, keys: 1, hasTrailer: true };
		const host = { ...hostOf(lookOf(debian)), hasData: true };
		const steps = [...plan.steps, backUpStep(host), ...restoreSteps(host, file, { kind: 'etcdutl' }, 'plan')];
		const precheckOf = (prefix: string) => JSON.stringify(steps.find(({ id }) => id.startsWith(prefix))?.precheck);
		assert.match(precheckOf('back-up-'), /enough space for the copy/);
		assert.match(precheckOf('bring-'), /enough space for the snapshot/);
		assert.match(precheckOf('clear-'), /etcd is not running/);
		assert.match(precheckOf('add-'), /"healthy"/);
		assert.match(precheckOf('promote-'), /"caught-up"/);
	});

	it('ends only if all members are healthy voters with the same data', () => {
		const { postcheck } = plan.steps.find(({ id }) => id === 'healthy') ?? {};
		assert.match(JSON.stringify(postcheck), /"healthy".*"member-listed".*"CORRUPT".*"same-data"/);
	});

	it('does not stop a member with a leader, and restarts all control planes before it waits for one', () => {
		const fences = plan.steps.filter(({ id }) => /^fence-cp[123]$/.test(id));
		assert.equal(fences.length, 3);
		assert.ok(fences.every(({ precheck }) => precheck?.kind === 'ssh' && /has no leader/.test(precheck.holds)));
		assert.deepEqual(
			plan.steps.slice(-8).map(({ id }) => id.replace(/-cp\d$/, '')),
			['restart', 'restart', 'restart', 'healthy', 'space', 'api-server', 'api-server', 'api-server'],
		);
	});
});

describe('A recovery of K3s', () => {
	const hosts = ['s1', 's2'].map(name => assessed(name, lookOf({ k3s: 'yes' })));
	const planFor = (kind: 'force-new-cluster' | 'restore-snapshot', file?: RestorableFile) =>
		recoveryPlan({ kind, from: 's2', reasons: [], losses: [] }, decision, hosts, { ...order, ...(file && { file }) });

	it('consists of manual steps with its own commands, starting with the best server', () => {
		const plan = planFor('force-new-cluster');
		assert.ok(typeof plan !== 'string');
		assert.ok(plan.steps.every(({ action }) => action.kind === 'manual'));
		assert.deepEqual(
			plan.steps.map(({ id }) => id),
			['stop-s2', 'stop-s1', 'reset-s2', 'rejoin-s1'],
		);
		assert.match(runbook(plan), /k3s server --cluster-reset\nsystemctl start k3s/);
	});

	it('restores only the given snapshot', () => {
		assert.match(String(planFor('restore-snapshot')), /--snapshot/);
		const file = { path: '/s.db', bytes: 1, sha256: 'ab', revision: 1, keys: 1, hasTrailer: true };
		const plan = planFor('restore-snapshot', file);
		assert.ok(typeof plan !== 'string');
		assert.match(runbook(plan), /scp \/s\.db s2:\/root\/plan\.db/);
		assert.match(runbook(plan), /--cluster-reset-restore-path=\/root\/plan\.db/);
	});
});
