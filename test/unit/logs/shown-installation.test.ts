import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { diagnoseSaved } from '../../../src/app/saved/diagnose-saved.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { openSaved } from '../../../src/saved/node/open-saved.ts';
import { digestLines } from '../../../src/logs/log-of.ts';
import { installationOf } from '../../../src/procedures/find-installation.ts';
import { howToRead, proxySettings } from '../../../src/procedures/node-remedies.ts';
import { composed, renderRemedy } from '../../../src/procedures/remedy.ts';
import { readDisks } from '../../../src/storage/inspect/read-disks.ts';
import { diskFixture } from '../../support/disk-fixture.ts';
import { foreignIn, installations, type InstallationName } from '../../support/installations.ts';
import { savedList, savedNode, writeBundle } from '../../support/saved-bundle.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const journal = (unit: string, text: string): string => `Mar 02 10:00:00 n1 ${unit}[7]: ${text}`;
const dmesg = (text: string): string => `10.0.0.2: user: warning: [2026-03-02T10:00:00.1Z]: [talos] ${text}`;
const damaged =
	'{"level":"fatal","ts":"2026-03-02T10:00:00Z","msg":"failed to read WAL, cannot be repaired","error":"walpb: crc mismatch"}';
const expired =
	'x509: certificate has expired or is not yet valid: current time 2026-03-02T10:00:00Z is after 2026-02-01T10:00:00Z';

describe('The installation that a text shows', () => {
	const texts: readonly (readonly [InstallationName, string])[] = [
		['k3s', journal('k3s', 'a')],
		['k3s', 'Version: v1.33.1+k3s1'],
		['rke2', 'open /var/lib/rancher/rke2/server/db/etcd/config'],
		['rke2', journal('rke2', 'v3@v3.5.9-k3s1/client.go unix:///run/k3s/containerd/containerd.sock')],
		['unknown', `10.0.0.2: ${damaged}`],
		['talos', `$ talosctl logs etcd\n10.0.0.2: ${damaged}`],
		['unknown', 'Mar 02 10:00:00 rke2-server-1 etcd[7]: a'],
		['unknown', 'Mar 02 10:00:00 k3s-agent etcd[7]: a'],
		['unknown', 'time="2026-03-02T10:00:00Z" level=info msg="no route to k3s-worker-1 or old-rke2"'],
		['rke2', '# systemctl status rke2-server'],
		['unknown', '$ oc get nodes'],
		['unknown', '# systemctl status etcd.service\nUnit etcd.service could not be found.'],
		['unknown', '$ talosctl version\nbash: talosctl: command not found'],
		['openshift', journal('bootkube.sh', 'a')],
		['kubeadm', '[preflight] Running pre-flight checks'],
		['kubeadm', 'open /etc/kubernetes/pki/etcd/peer.crt'],
		['unit', journal('systemd', 'etcd.service: Failed')],
		['unknown', 'unix:///run/k3s/containerd/containerd.sock /etc/kubernetes/pki/ca.crt docker.io/rancher/k3s'],
		['unknown', journal('hyperkube', 'No CNI configuration file in /etc/kubernetes/cni/net.d/')],
		['unknown', 'Get "https://api-int.example.com/orders": EOF'],
		['openshift', 'Get "https://api-int.example.com:6443/api": EOF'],
		['unknown', 'open /opt/openshift/app.jar'],
		['openshift', 'open /opt/openshift/auth/kubeconfig'],
		['unknown', 'GET /api/v1/namespaces/system/secrets/etcd/'],
		['talos', 'open /system/secrets/etcd/peer.crt'],
		['unknown', 'open /etc/kubernetes/pki/etcd/etcd.pem, /etc/kubernetes/pki/apiserver.pem'],
		['kubeadm', 'open /etc/kubernetes/pki/apiserver-etcd-client.key'],
		['unknown', 'snap.etcd.etcd.service, daemon-etcd.service, etcd.service.consul'],
		['unit', 'Stopped etcd.service.'],
	];
	for (const [name, text] of texts) {
		it(`is ${name}: ${text.slice(0, 60).replace('\n', ' ')}`, () => {
			assert.deepEqual(installationOf({ logs: [digestLines(text.split('\n'), 'a.txt')] }), installations[name]);
		});
	}

	const faults: readonly (readonly [InstallationName, string, cause: RegExp, action: RegExp])[] = [
		['k3s', journal('k3s', damaged), /damaged/, /systemctl stop k3s.*Delete the Node.*set `server.*mv -T/],
		['talos', `$ talosctl logs etcd\n10.0.0.2: ${damaged}`, /damaged/, /etcd remove-member.*EPHEMERAL/],
		['unknown', damaged, /damaged/, /quorum member replace/],
		[
			'rke2',
			journal(
				'rke2',
				`time="2026-03-02T10:00:00Z" level=error msg="Get \\"https://127.0.0.1:9345/cacerts\\": ${expired}"`,
			),
			/has expired/,
			/systemctl restart.* rke2-server/,
		],
		[
			'rke2',
			'{"level":"panic","msg":"failed to open database","error":"open /var/lib/rancher/rke2/db: permission denied"}panic: failed',
			/permission denied/,
			/^(?!.*replace).*owner/,
		],
		['talos', dmesg('controller failed: etcdserver: mvcc: database space exceeded'), /quota/, /etcd alarm disarm/],
		[
			'talos',
			'10.0.0.2: kern:     err: [2026-03-02T10:00:00.1Z]: Out of memory: Killed process 9 (etcd) total-vm:1kB',
			/this member was killed/,
			/more memory/,
		],
		[
			'openshift',
			journal(
				'kubenswrapper',
				'E0302 10:00:00.000001 7 kubelet.go:1] nodes is forbidden: User "system:anonymous" cannot list',
			),
			/does not accept the credentials/,
			/oc get csr/,
		],
		[
			'openshift',
			[
				'Get "https://localhost:2379/health": dial tcp [::1]:2379: connect: connection refused',
				'Error: unhealthy cluster',
			]
				.map(text => journal('bootkube.sh', text))
				.join('\n'),
			/cannot reach etcd/,
			/etcd is running/,
		],
	];
	for (const [name, text, cause, remedy] of faults) {
		it(`decides the remedy on ${name}: ${cause.source}`, async () => {
			const { causes = [] } = await explainCopied(text, 'a.txt', { settings: defaultSettings, targets: {}, now: 0 });
			const { because = '', action = '' } = causes[0] ?? {};
			assert.match(because, cause);
			assert.match(action, remedy);
			assert.deepEqual(foreignIn(action, name), []);
		});
	}

	describe('has a role, which decides the unit', () => {
		const rke2 = (text: string): string => journal('rke2', `time="2026-03-02T10:00:00Z" ${text}`);
		const rejected = journal('rke2', 'E0302 10:00:00.000001 7 a.go:1] failed to list *v1.Node: Unauthorized');
		const explain = async (...lines: string[]) =>
			(await explainCopied(lines.join('\n'), 'a.txt', { settings: defaultSettings, targets: {}, now: 0 })).causes?.[0];
		const firstRestart = async (...lines: string[]) =>
			/`systemctl restart --no-block (\S+)`/.exec((await explain(...lines))?.action ?? '')?.[1];
		const agentStarts = rke2('level=info msg="Starting rke2 agent v1.33.1+rke2r1 (abc)"');

		it('that renews the certificates of this node', async () => {
			for (const sign of [
				agentStarts,
				'root@n1:~# journalctl -u rke2-agent',
				journal('systemd', 'Starting Rancher Kubernetes Engine v2 (agent)...'),
				journal('systemd', 'rke2-agent.service: Scheduled restart job, restart counter is at 2.'),
			]) {
				assert.equal(await firstRestart(sign, rejected), 'rke2-agent', sign);
			}
			assert.equal(
				await firstRestart(...[agentStarts, rejected].map(line => line.replaceAll('rke2', 'k3s'))),
				'k3s-agent',
			);
		});

		it('unless the text also shows a server, or only the name of a host or a load balancer', async () => {
			const serverStarts = rke2('level=info msg="Starting rke2 v1.33.1+rke2r1 (abc)"');
			assert.equal(await firstRestart(agentStarts, serverStarts, rejected), 'rke2-server');
			assert.equal(await firstRestart(rejected.replace(' n1 ', ' rke2-agent ')), 'rke2-server');
			assert.equal(
				await firstRestart(rke2('level=info msg="Running load balancer rke2-agent-load-balancer"'), rejected),
				'rke2-server',
			);
		});

		it('of the kubelet and the runtime, but not that of etcd', () => {
			const at = installationOf({ logs: [digestLines([rejected], 'journald/rke2-agent')] });
			assert.match(
				renderRemedy(composed(howToRead('kubelet'), proxySettings), at),
				/--unit=rke2-agent.*unit rke2-agent/,
			);
			assert.match(renderRemedy(howToRead('etcd'), at), /--unit=rke2-server/);
		});

		it('and port 9345 is that of a server, not of its API server', async () => {
			const cause = await explain(
				rke2(
					'level=error msg="Failed to connect to proxy" error="dial tcp 10.0.0.4:9345: connect: connection refused"',
				),
			);
			assert.match(cause?.because ?? '', /cannot reach the RKE2 supervisor at 10.0.0.4:9345/);
			assert.match(cause?.action ?? '', /rke2-server is running/);
			assert.doesNotMatch(`${cause?.title} ${cause?.action}`, /API server|kube-apiserver/);
		});
	});

	it('is that of the configuration in a copy of a data directory', async () => {
		const folder = makeTempDir('copy');
		mkdirSync(join(folder, 'member/snap'), { recursive: true });
		writeFileSync(join(folder, 'member/snap/db'), diskFixture('db'));
		const read = async () => installationOf({ disks: await readDisks([folder], new AbortController().signal) });
		assert.deepEqual(await read(), installations.unknown);
		writeFileSync(join(folder, 'config'), 'data-dir: /var/lib/rancher/rke2/server/db/etcd\n');
		assert.deepEqual(await read(), installations.rke2);
	});

	it('is that of the tool that wrote a bundle', async () => {
		const folder = writeBundle({
			'in/kubernetesResources/nodes.yaml': savedList('Node', [savedNode('cp-1', 'PLEG is not healthy')]),
		});
		const { signal } = new AbortController();
		using source = await openSaved([join(folder, 'in')], { signal });
		const { collected } = await diagnoseSaved(source, [], { settings: defaultSettings, only: [] }, { signal });
		assert.deepEqual(installationOf(collected.facts), installations.talos);
	});
});
