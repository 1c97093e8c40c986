import assert from 'node:assert/strict';
import { cluster, type NodeName } from './shared-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { captureState, kubectlOn } from './saved/capture.ts';
import { compareAndSave } from './saved/compare.ts';
import { recordScenario, type Scenario } from './scenarios.ts';

interface Fault {
	readonly scenario: Scenario;
	readonly name: string;
	readonly node: NodeName;
	/** Shell commands on the node, in `/etc/kubernetes`. */
	readonly make: string;
	/** Shell commands that succeed once the fault has its effect. */
	readonly until: string;
	/** Makes the cluster healthy again: shell commands on the node, or steps elsewhere. */
	readonly undo: string | ((node: NodeName) => Promise<unknown>);
	/** A line of the report. */
	readonly at?: RegExp;
	/** A line of `recover assess`, which reads the log over ssh. */
	readonly overSsh?: RegExp;
}

/** Adds a flag to a static pod; `restore` removes it. */
const addFlag = (pod: string, flag: string) => `cp manifests/${pod}.yaml /root/
sed 's|^    - ${pod}$|&\\n    - ${flag}|' /root/${pod}.yaml >/root/new && cp /root/new manifests/${pod}.yaml`;
const restore = (pod: string) => `cp /root/${pod}.yaml manifests/; sleep 5; until pgrep -x ${pod}; do sleep 1; done`;
const peerPort = (change: string) =>
	`for c in INPUT OUTPUT; do for p in sport dport; do iptables ${change} $c -p tcp --$p 2380 -j DROP; done; done`;
/** Replaces the certificates of etcd by ones that expired yesterday. */
const expire = `cd pki/etcd; for c in server peer; do
	openssl x509 -x509toreq -copy_extensions copyall -in $c.crt -signkey $c.key |
		openssl x509 -req -CA ca.crt -CAkey ca.key -copy_extensions copyall -days -1 -out /root/new
	cp /root/new $c.crt; done; pkill -x etcd`;

/** Replaces a member as Quorum says, from a machine that reaches only the API servers. */
async function replaceMember(node: NodeName): Promise<void> {
	const env = { XDG_STATE_HOME: makeTempDir('replace') };
	const { stderr } = await cluster.operate(env, 'member', 'replace', node);
	const [, plan = ''] = /plan resume (\S+)/.exec(stderr) ?? assert.fail(stderr);
	const byHand = () => cluster.operate(env, 'plan', 'resume', plan, '--by-hand-done');
	await cluster.on(node, 'mv /etc/kubernetes/manifests/etcd.yaml /root/; rm -rf /var/lib/etcd/member');
	const { stderr: start } = await byHand();
	const [flags = ''] = /--initial-cluster=\S+ --initial-cluster-state=existing/.exec(start) ?? assert.fail(start);
	const lines = flags.replace(' ', '\\n    - ');
	await cluster.on(
		node,
		`cd /root; sed -e '/--initial-cluster-state=/d' -e 's|--initial-cluster=.*|${lines}|' etcd.yaml >new
		cp new /etc/kubernetes/manifests/etcd.yaml`,
	);
	const started = await byHand();
	// No API server reaches a learner, so the plan leaves it to the user to see that it works.
	assert.match(started.stderr, /Check that \S+ applies new entries/);
	const { code, stderr: end } = started.code === 0 ? started : await byHand();
	assert.equal(code, 0, end);
	// The kubelet would delay the API server of the node by up to 5 minutes.
	await cluster.on(node, 'systemctl restart kubelet');
}

const faults: readonly Fault[] = [
	{
		scenario: 'etcd-flag',
		name: 'an unknown flag in an etcd manifest',
		node: 'cp2',
		make: addFlag('etcd', '--quota-backend-byte=8589934592'),
		// A follower probes its peers every 30 s, and logs the refusal only from then on.
		until: '! pgrep -x etcd && sleep 35',
		undo: restore('etcd'),
		at: /cp2\/etc\/kubernetes\/manifests\/etcd\.yaml:15:7/,
	},
	{
		scenario: 'apiserver-flag',
		name: 'an unknown flag in an API server manifest',
		node: 'cp2',
		make: addFlag('kube-apiserver', '--etcd-server=https://127.0.0.1:2379'),
		until: '! pgrep -x kube-apiserver',
		undo: restore('kube-apiserver'),
		at: /cp2\/etc\/kubernetes\/manifests\/kube-apiserver\.yaml:15:7/,
	},
	// Before the expired certificates: while their errors are in the log, Quorum names them as the cause.
	{
		scenario: 'peer-port-blocked',
		name: 'a blocked peer port',
		node: 'cp3',
		make: peerPort('-I'),
		until: 'sleep 10',
		undo: peerPort('-D'),
	},
	{
		scenario: 'certificates-expired',
		name: 'expired certificates of a member',
		node: 'cp3',
		make: expire,
		until: 'sleep 5',
		undo: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client', 'apiserver-etcd-client']
			.map(name => `kubeadm certs renew ${name}`)
			.join(' && '),
	},
	{
		scenario: 'kubelet-stopped',
		name: 'a stopped kubelet',
		node: 'cp3',
		make: 'systemctl stop kubelet',
		until: 'sleep 50',
		undo: 'systemctl start kubelet',
	},
	{
		scenario: 'quota-used-up',
		name: 'a used-up space quota',
		node: 'cp1',
		make: `${addFlag('etcd', '--quota-backend-bytes=6000000')}
			export ETCDCTL_CACERT=pki/etcd/ca.crt ETCDCTL_CERT=pki/etcd/server.crt ETCDCTL_KEY=pki/etcd/server.key
			until curl -s http://127.0.0.1:2381/metrics | grep -q 'quota_backend_bytes 6e+06'; do sleep 1; done
			until etcdctl alarm list | grep -q NOSPACE; do head -c 100000 /dev/urandom | base64 -w0 | etcdctl put fill || true; done`,
		until: 'true',
		undo: `${restore('etcd')}
			until curl -s http://127.0.0.1:2381/metrics | grep -q 'quota_backend_bytes 2'; do sleep 1; done
			export ETCDCTL_CACERT=pki/etcd/ca.crt ETCDCTL_CERT=pki/etcd/server.crt ETCDCTL_KEY=pki/etcd/server.key
			until etcdctl alarm disarm; do sleep 1; done
			sleep 30 # until kubelets and controllers have renewed their leases`,
	},
	{
		scenario: 'data-lost',
		name: 'a first node without its data',
		node: 'cp1',
		// A member that was the leader recovers by itself: the new leader sends it everything.
		make: `export ETCDCTL_CACERT=pki/etcd/ca.crt ETCDCTL_CERT=pki/etcd/server.crt ETCDCTL_KEY=pki/etcd/server.key
			etcdctl move-leader $(etcdctl member list | grep cp2 | cut -d , -f 1) || true
			rm -rf /var/lib/etcd/member; pkill -9 -x etcd || true`,
		until: "grep -q 'out of range' /var/log/pods/kube-system_etcd-*/etcd/*.log",
		undo: replaceMember,
		overSsh: /cp1 has lost its data directory/,
	},
];

/** Without this, the saved output of the next fault still shows this one. A restart ends the back-off of the kubelet. */
async function settle(node: NodeName): Promise<void> {
	const wait = `${kubectlOn(node)} wait --for=condition=Ready --timeout=5s`;
	await cluster.on(
		node,
		`systemctl restart kubelet
		for i in $(seq 40); do if ${wait} nodes --all && ${wait} pods -n kube-system --all; then exit 0; fi; sleep 2; done; exit 1`,
	);
}

describe('The first sentence of the report on a kubeadm cluster', function () {
	// A test that runs out of time goes on beside the next one, so this must cover the repair and `settle`.
	this.timeout(600_000);
	before(() => cluster.start());

	for (const { scenario, name, node, make, until, undo, at, overSsh } of faults) {
		it(`names ${name} (${scenario})`, async () => {
			await cluster.on(node, `cd /etc/kubernetes; ${make}`);
			try {
				await cluster.on(node, `for i in $(seq 60); do if ${until}; then exit 0; fi; sleep 1; done; exit 1`);
				const stdout = await recordScenario(
					scenario,
					record => cluster.diagnoseAll('--window', '3s', ...record),
					cluster.manifests,
				);
				await compareAndSave(scenario, await captureState(node === 'cp3' ? 'cp1' : 'cp3'));
				if (at) assert.match(stdout, at);
				if (overSsh)
					assert.match((await cluster.quorum({}, 'recover', 'assess', '--hosts', cluster.hosts)).stdout, overSsh);
			} finally {
				await (typeof undo === 'string' ? cluster.on(node, `cd /etc/kubernetes; ${undo}`) : undo(node));
			}
			await cluster.healthy();
			await settle(node);
		});
	}
});
