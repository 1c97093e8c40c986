import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { explainText } from '../../../src/app/explain-text.ts';
import { diagnoseSaved } from '../../../src/app/saved/diagnose-saved.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { openSaved } from '../../../src/saved/node/open-saved.ts';
import { digestLines } from '../../../src/logs/log-of.ts';
import { installationOf } from '../../../src/procedures/find-installation.ts';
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
		['talos', `10.0.0.2: ${damaged}`],
		['openshift', journal('bootkube.sh', 'a')],
		['kubeadm', '[preflight] Running pre-flight checks'],
		['kubeadm', 'open /etc/kubernetes/pki/etcd/peer.crt'],
		['unit', journal('systemd', 'etcd.service: Failed')],
		['unknown', 'unix:///run/k3s/containerd/containerd.sock /etc/kubernetes/pki/ca.crt docker.io/rancher/k3s'],
	];
	for (const [name, text] of texts) {
		it(`is ${name}: ${text.slice(0, 60)}`, () => {
			assert.deepEqual(installationOf({ logs: [digestLines([text], 'a.txt')] }), installations[name]);
		});
	}

	const faults: readonly (readonly [InstallationName, string, cause: RegExp, action: RegExp])[] = [
		['k3s', journal('k3s', damaged), /damaged/, /systemctl stop k3s.*Delete the Node.*set `server.*mv -T/],
		['talos', `10.0.0.2: ${damaged}`, /damaged/, /etcd remove-member.*EPHEMERAL/],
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
		it(`decides the remedy on ${name}: ${cause.source}`, () => {
			const { causes = [] } = explainText(text, 'a.txt', { settings: defaultSettings, targets: {}, now: 0 });
			const { because = '', action = '' } = causes[0] ?? {};
			assert.match(because, cause);
			assert.match(action, remedy);
			assert.deepEqual(foreignIn(action, name), []);
		});
	}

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
