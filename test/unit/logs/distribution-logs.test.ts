import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { withReasonLocations } from '../../../src/saved/evidence/locate-in-logs.ts';
import { digestLines } from '../../../src/logs/log-of.ts';
import { toFindingsText } from '../../../src/report/text.ts';
import { foreignIn, type InstallationName } from '../../support/installations.ts';

async function judge(lines: readonly string[]) {
	const report = await explainCopied(lines.join('\n'), 'paste', { settings: defaultSettings, targets: {}, now: 0 });
	const { causes } = decideVerdict(report, { source: 'files' }).explained;
	return {
		causes: causes.map(({ because }) => because),
		action: report.causes?.find(({ because }) => because === causes[0]?.because)?.action ?? '',
		text: toFindingsText(report, {}).replace(/\s+/g, ' '),
	};
}

const time = (minute: number) => `2026-03-02T10:${String(minute).padStart(2, '0')}:00Z`;
const journal = (unit: string, text: string) => `Mar 02 10:00:00 s1 ${unit}[7]: ${text}`;
const logrus = (unit: string, level: string, msg: string, minute = 0) =>
	journal(unit, `time="${time(minute)}" level=${level} msg=${JSON.stringify(msg)}`);
const etcd = (minute: number, level: string, msg: string, error?: string) =>
	journal('k3s', JSON.stringify({ level, ts: time(minute), msg, error }));
const klog = (unit: string, text: string) => journal(unit, `E0302 10:00:00.000001 7 a.go:1] ${text}`);
const minutes = [1, 2, 3, 4];

describe('A server that has started', () => {
	const started = logrus('k3s', 'info', 'k3s is up and running');
	const failing = (msg: string) => [started, ...minutes.map(minute => logrus('k3s', 'error', msg, minute))];

	it('is not called healthy while an unknown error recurs', async () => {
		assert.match(
			(await judge(failing('never seen before'))).text,
			/^Quorum does not know.*:5, k3s reports: never seen before.*k3s is running, but/,
		);
	});

	it('is healthy if that error has ended, was logged once, or is about one workload', async () => {
		for (const lines of [
			[...failing('never seen before'), logrus('k3s', 'info', 'Tunnel is open', 30)],
			failing('never seen before').slice(0, 2),
			failing('error syncing pod shop/cart: never seen before'),
		]) {
			assert.match((await judge(lines)).text, /^No problems found/);
		}
	});

	it('is not called healthy in an excerpt of slow requests, but is with one among other lines', async () => {
		const slow = etcd(1, 'warn', 'apply request took too long');
		assert.match((await judge([started, slow])).text, /^warning .*log\/slow-requests/);
		assert.deepEqual((await judge([logrus('k3s', 'info', 'Slow SQL (total time: 4s): SELECT 1')])).causes, [
			'the SQL datastore of K3s is slow',
		]);
		const routine = minutes.map(minute => logrus('k3s', 'info', 'Tunnel is open', minute));
		assert.match((await judge([started, slow, ...routine])).text, /^No problems found/);
	});

	it('keeps its files if SQLite fails, which is not blamed for an application', async () => {
		const damaged = 'error while range on /registry/pods/ : database disk image is malformed';
		const { causes, action } = await judge(failing(damaged));
		assert.deepEqual(causes, ['the SQLite datastore of K3s is damaged']);
		assert.match(action, /Do not delete state\.db/);
		assert.deepEqual((await judge(['error: cannot load users: database disk image is malformed'])).causes, []);
	});
});

describe('A member whose peers are not reachable', () => {
	const probe = (minute: number, host: number, why: string) =>
		etcd(minute, 'warn', 'prober detected unhealthy status', `dial tcp 10.0.0.${host}:2380: connect: ${why}`);
	const alone = minutes.flatMap(minute => [
		etcd(minute, 'info', 'a1 is starting a new election at term 4'),
		probe(minute, 2, 'no route to host'),
		probe(minute, 3, 'connection refused'),
		etcd(minute, 'warn', 'failed to publish local member to cluster through raft', 'etcdserver: request timed out'),
		logrus('k3s', 'info', 'Failed to test data store connection: context deadline exceeded', minute),
	]);

	it('has no quorum if it elects in vain, which is the one cause and names each peer', async () => {
		const { causes, action } = await judge(alone);
		assert.equal(causes.length, 1);
		assert.match(causes[0], /^K3s has no quorum: .*0\.2:2380 .*no route.*0\.3:2380 .*refused$/);
		assert.match(action, /Check whether etcd runs.*only if a majority is lost for good.*quorum recover assess/s);
	});

	it('gets no advice to recover for one peer, also while it elects a new leader', async () => {
		const election = etcd(4, 'info', 'a1 is starting a new election at term 4');
		const { causes, action } = await judge([...minutes.map(minute => probe(minute, 2, 'no route to host')), election]);
		assert.deepEqual(causes, ['10.0.0.2:2380 is not reachable: no route to host']);
		assert.doesNotMatch(action, /recover/i);
	});
});

describe('The log of a distribution', () => {
	const unreachable = 'Get "https://r.example.com/v2/": dial tcp 10.0.0.9:443: i/o timeout';
	const request = 'Get "https://10.0.0.2:6443/api": x509: certificate';
	const faults: readonly (readonly [InstallationName, lines: readonly string[], cause: RegExp, shows: RegExp])[] = [
		[
			'rke2',
			[logrus('rke2', 'fatal', 'missing required: user: unknown user etcd\ninvalid kernel parameter value a=0\n')],
			/requires the user and the group etcd/,
			/unknown user etcd invalid kernel parameter value a=0 .*useradd.*sysctl/,
		],
		[
			'rke2',
			[`level=fatal msg=${JSON.stringify(`failed to get runtime image a/rke2-runtime:v1-rke2r1: ${unreachable}`)}`],
			/^the image a\/rke2-runtime\S+ cannot be pulled/,
			/environment file of the unit rke2-server/,
		],
		[
			'rke2',
			[logrus('rke2', 'error', 'etcd status: dial tcp 127.0.0.1:2379: connect: connection refused')],
			/^RKE2 cannot reach etcd/,
			/rke2\/bin\/crictl/,
		],
		[
			'rke2',
			[logrus('rke2', 'error', 'failed to get CA certs: https://127.0.0.1:6444/cacerts: 401 Unauthorized')],
			/does not lead to the port at which nodes join.*401 Unauthorized$/,
			/port 9345/,
		],
		[
			'rke2',
			[
				logrus(
					'rke2',
					'error',
					`${request} has expired or is not yet valid: current time ${time(1)} is after ${time(0)}`,
				),
			],
			/has expired$/,
			/restart rke2-agent, and never start.*only dynamic-cert\.json in \/var\/lib\/rancher\/rke2\/server\/tls/,
		],
		['rke2', [logrus('rke2', 'fatal', 'leaderelection lost for rke2')], /lost its lease/, /\/var\/log\/pods.*iostat/],
		['rke2', [logrus('rke2', 'error', 'Kubelet exited: exit status 1')], /kubelet/, /is \/var\/lib\/rancher\/rke2,/],
		[
			'k3s',
			[logrus('k3s', 'fatal', 'failed to save bootstrap data: etcdserver: mvcc: database space exceeded')],
			/space quota/,
			/does not stay up.*quota-backend-bytes=BYTES.*etcd-arg.*\/etc\/rancher\/k3s\/config\.yaml/,
		],
		[
			'k3s',
			[logrus('k3s', 'error', `${request} signed by unknown authority`)],
			/^K3s does not trust/,
			/^(?!.*k3s\.yaml).*Do not create a new CA/,
		],
		[
			'talos',
			[`[talos] watch error: ${request} signed by unknown authority`],
			/^Talos does not trust/,
			/^(?!.*new kubeconfig).*cluster\.controlPlane\.endpoint/,
		],
		['k3s', [klog('k3s', 'runtime network: NetworkPluginNotReady')], /no network plugin/, /brings a pod network/],
		[
			'talos',
			[
				'[   61.100000] [talos] watch error: Get "https://10.0.0.2:6443/api": dial tcp 10.0.0.2:6443: connect: connection refused',
				`[   62.100000] [talos] failed to pull image "r.example.com/siderolabs/kubelet:v1": ${unreachable}`,
			],
			/^the image \S+kubelet:v1 cannot be pulled/,
			/\(act now\) – most likely \[talos\] failed to pull/,
		],
		[
			'talos',
			['[talos] watch error: Get "https://10.0.0.2:6443/api": dial tcp 10.0.0.2:6443: connect: connection refused'],
			/^Talos cannot reach the API server/,
			/talosctl/,
		],
		[
			'talos',
			['[talos] retrying error: error adding member: etcdserver: too many learner members in cluster'],
			/still a learner/,
			/^(?!.*etcdctl).*etcd members.*etcd remove-member/,
		],
		['openshift', [klog('kubenswrapper', 'node "m0" not found')], /^kubelet has not registered/, /oc get csr/],
		['unknown', [klog('hyperkube', 'node "m0" not found')], /^kubelet has not registered/, /^(?!.*`oc )/],
		['openshift', [klog('origin-node', 'failed to list *v1.Node: Unauthorized')], /of kubelet$/, /oc get csr/],
		['openshift', [klog('kubenswrapper', 'NetworkPluginNotReady')], /no network plugin/, /Do not install another/],
	];
	for (const [name, lines, cause, shows] of faults) {
		it(`names the cause, and what to do on ${name}: ${cause.source}`, async () => {
			const { causes, action, text } = await judge(lines);
			assert.equal(causes.length, 1, text);
			assert.match(causes[0], cause);
			assert.match(text, shows);
			assert.deepEqual(foreignIn(action, name), []);
		});
	}

	it('of K3s or RKE2 gets no plan for a plain member, and says that its steps are for K3s', async () => {
		const { action } = await judge([
			`time="${time(0)}" level=info msg="Managed etcd cluster bootstrap already complete and initialized"`,
			JSON.stringify({ level: 'fatal', msg: 'failed to read WAL, cannot be repaired', error: 'walpb: crc mismatch' }),
		]);
		assert.match(action, /K3s or RKE2, and this advice is for K3s[^]*Delete the Node/);
		assert.doesNotMatch(action, /quorum member (?:replace|add)/);
	});

	it('names the line of an exit that no rule explains', async () => {
		const lines = [logrus('k3s', 'fatal', 'never seen before'), journal('systemd', 'Failed to start k3s.')];
		const report = await explainCopied(lines.join('\n'), 'k3s.log', { settings: defaultSettings, targets: {}, now: 0 });
		const { causes = [] } = withReasonLocations(report, [digestLines(lines, 'k3s.log')]);
		assert.deepEqual(
			causes.map(({ location }) => [location?.file, location?.line]),
			[['k3s.log', 1]],
		);
	});

	it('of CRI-O has its level, although its time has a space', async () => {
		const line = journal('crio', 'time="2026-03-02 10:00:00.123456789Z" level=fatal msg="never seen before"');
		assert.deepEqual((await judge([line])).causes, ['crio stopped: never seen before']);
	});

	it('of Talos does not end with an error that a controller lists and retries', async () => {
		const error = JSON.stringify({ error: '1 error(s) occurred:\n\terror getting node: never seen before' });
		const { causes, text } = await judge(minutes.map(() => `[talos] controller failed ${error}`));
		assert.deepEqual(causes, []);
		assert.match(text, /controller failed.*never seen before/);
	});

	it('shows no secret from any line of a message', async () => {
		const { text } = await judge([
			logrus('k3s', 'fatal', 'cannot use the settings:\npassword: hunter22\nnode-name: s1'),
		]);
		assert.match(text, /cannot use the settings.*node-name: s1/);
		assert.doesNotMatch(text, /hunter22/);
	});
});
