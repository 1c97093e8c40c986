import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { condaVersions, installKubeadmFromConda, oldKubeadmVersions } from '../../../scripts/setup/conda.mjs';
import { findKubeadmFile } from '../../../src/host/changes/kubeadm-files.ts';
import { workOf } from '../../../src/host/changes/machine-work.ts';
import { remakeCredentials } from '../../../src/host/changes/remake-credentials.ts';
import { askHost, forPlan } from '../../../src/host/node/ask-host.ts';
import { credentialsOf } from '../../../src/host/node/read-credentials.ts';
import { localShell } from '../../../src/host/node/shell.ts';
import { renewAll, signForKubelet } from '../../../src/host/renewal-scripts.ts';
import { staticPodsOf } from '../../../src/host/state/components.ts';
import { filesIn } from '../../../src/host/static-pods.ts';
import { readKubeadmFile } from '../../../src/operations/rollout/kubeadm-file.ts';
import { listHandFlags } from '../../../src/operations/rollout/notes.ts';
import { compareConfigurations } from '../../../src/operations/run/rollout/compare-configurations.ts';
import { Beside } from '../../../src/operations/run/rollout/copy-files.ts';
import { mergeNode } from '../../../src/operations/run/rollout/merge-node.ts';
import { Kubeadm } from '../../../src/operations/run/rollout/render.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { runPhases, withAddress } from './run-phases.ts';

const address = '192.0.2.9';
const kubelet = { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' };

// The node is a folder in which the real kubeadm has written all files. No component runs.
for (const version of [...oldKubeadmVersions, condaVersions.kubernetes]) {
	describe(`A node of kubeadm ${version} with its own certificatesDir`, function () {
		this.timeout(180_000);
		const { PATH } = process.env;
		const isOld = version.startsWith('1.30.');
		const apiVersion = `kubeadm.k8s.io/${isOld ? 'v1beta3' : 'v1beta4'}`;
		const shell = localShell('cp-1', new AbortController().signal);
		let dir, root, ssl, manifests, program, cluster;

		const install = (phases: readonly string[], more = {}) => {
			const node = {
				apiVersion,
				kind: 'InitConfiguration',
				localAPIEndpoint: { advertiseAddress: address },
				nodeRegistration: { name: 'cp-1', criSocket: 'unix:///run/containerd/containerd.sock' },
			};
			return runPhases(
				program,
				root,
				[node, { ...cluster, ...more }].map(each => stringify(each)).join('---\n'),
				phases,
			);
		};
		const withFlag = (name: string, value: string) => ({ extraArgs: isOld ? { [name]: value } : [{ name, value }] });
		const readCertificate = (name: string) => new X509Certificate(readFileSync(join(ssl, name)));

		async function readNode() {
			const state = await askHost(shell, forPlan, (facts, clock) => {
				const pods = staticPodsOf(facts, filesIn(facts, manifests), 'cp-1', false);
				const service = { component: 'kubelet', flags: { config: join(dir, 'kubelet.yaml') }, paths: [] };
				const own = { distribution: 'kubeadm', nodeName: 'cp-1', addresses: [address], files: [], unread: [] };
				return { ...own, ...clock, components: [...pods, service], ...credentialsOf(facts, pods) };
			});
			return { machine: { name: 'cp-1', state }, others: [], facts: {} };
		}

		async function planNode(documents, stored = cluster) {
			const node = await readNode();
			const login = { machine: node.machine, shell };
			const request = { name: 'kubeadm.yaml', text: documents.map(each => stringify(each)).join('---\n') };
			const present = { cluster: stringify(stored), kubelet: stringify(kubelet) };
			const compared = await compareConfigurations(present, readKubeadmFile(request), request.name, new Kubeadm(login));
			const { stages, files } = await mergeNode(login, node, compared, new Beside(request));
			return { changes: stages.flat(), handFlags: listHandFlags(files), next: compared.next };
		}

		function carryOut(change): void {
			const backup = join(dir, `backup-${Date.now()}`);
			for (const [command, ...args] of workOf({ ...change, backup }).commands) {
				execFileSync(command, args, { stdio: 'pipe', timeout: 30_000 });
			}
		}

		async function reissue(path: string): Promise<void> {
			const node = await readNode();
			const file = findKubeadmFile(path, node.machine.state) ?? assert.fail(path);
			const before = new X509Certificate(readFileSync(path));
			carryOut(remakeCredentials(file, node) ?? assert.fail(path));
			const after = new X509Certificate(readFileSync(path));
			assert.notEqual(after.serialNumber, before.serialNumber);
			assert.deepEqual([after.subject, after.issuer], [before.subject, before.issuer]);
			const { pair, signedBy } = (await readNode()).machine.state.certificates.find(each => each.path === path);
			assert.deepEqual([pair, signedBy.includes(file.authority)], ['matches', true]);
		}

		const linesAddedBy = ({ original, text }) => text.split('\n').filter(line => !original.split('\n').includes(line));

		before(async () => {
			const { bin } = await installKubeadmFromConda(version);
			process.env['PATH'] = `${bin}:${PATH}`;
			program = join(bin, 'kubeadm');
			dir = makeTempDir('installers');
			[root, ssl] = [join(dir, 'root'), join(dir, 'ssl')];
			manifests = join(root, 'etc/kubernetes/manifests');
			// The folder has the same path inside and outside of the root.
			mkdirSync(join(root, ssl), { recursive: true });
			symlinkSync(join(root, ssl), ssl);
			cluster = { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: `v${version}`, certificatesDir: ssl };
			await install(['certs all', 'kubeconfig all', 'control-plane all', 'etcd local']);
			const own = new Kubeadm({ machine: (await readNode()).machine, shell });
			writeFileSync(join(dir, 'kubelet.yaml'), await own.writeKubeletFile(stringify(cluster), stringify(kubelet), ''));
		});

		after(() => {
			process.env['PATH'] = PATH;
			removeTempDir(dir);
		});

		it('gets a flag, a field of the kubelet and a SAN in a rollout', async () => {
			const apiServer = { ...withFlag('event-ttl', '2h'), certSANs: ['api.shop.test'] };
			const { changes, handFlags, next } = await planNode([
				{ ...cluster, apiServer },
				{ ...kubelet, maxPods: 150 },
			]);
			const [certificate, ...edits] = changes;
			assert.deepEqual(edits.map(linesAddedBy), [['    - --event-ttl=2h'], ['maxPods: 150']]);
			assert.deepEqual([handFlags, parse(next.cluster).certificatesDir], [[], ssl]);
			assert.equal(
				parse(readFileSync(join(dir, 'kubelet.yaml'), 'utf8')).authentication.x509.clientCAFile,
				`${ssl}/ca.crt`,
			);
			carryOut(certificate);
			assert.ok(readCertificate('apiserver.crt').checkHost('api.shop.test'));
			assert.ok(readCertificate('apiserver.crt').verify(readCertificate('ca.crt').publicKey));
		});

		it('reissues a certificate whose flag leads to the folder through a link, but not one in another folder', async () => {
			const [link, other] = [join(dir, 'pki'), join(dir, 'other')];
			symlinkSync('ssl', link);
			execFileSync('cp', ['-rL', ssl, other]);
			const path = join(manifests, 'kube-apiserver.yaml');
			const original = readFileSync(path, 'utf8');
			const useFolder = (folder: string) => {
				const pod = parse(original.replaceAll(`${ssl}/front-proxy-client`, `${folder}/front-proxy-client`));
				pod.spec.volumes.push({ name: 'more', hostPath: { path: folder } });
				pod.spec.containers[0].volumeMounts.push({ name: 'more', mountPath: folder });
				writeFileSync(path, stringify(pod));
			};
			useFolder(link);
			await reissue(join(link, 'front-proxy-client.crt'));
			useFolder(other);
			const node = await readNode();
			assert.deepEqual(node.machine.state.certificateFolders, [ssl]);
			assert.equal(
				remakeCredentials(findKubeadmFile(join(ssl, 'front-proxy-client.crt'), node.machine.state), node),
				undefined,
			);
			writeFileSync(path, original);
		});

		it('renews the certificates in that folder', () => {
			const before = readCertificate('etcd/peer.crt').serialNumber;
			const command = [...renewAll(ssl), `--rootfs=${root}`, '--kubeconfig=/missing'];
			execFileSync('unshare', ['--net', 'sh', '-c', withAddress, 'sh', ...command], { stdio: 'pipe', timeout: 60_000 });
			assert.notEqual(readCertificate('etcd/peer.crt').serialNumber, before);
		});

		it("signs a kubelet's request with the CA in that folder", () => {
			const subject = ['-subj', '/O=system:nodes/CN=system:node:w-1'];
			const input = execFileSync('openssl', ['req', '-new', '-key', join(ssl, 'sa.key'), ...subject]);
			const signed = execFileSync('sh', ['-c', signForKubelet, 'sh', 'w-1', ssl], { input, stdio: 'pipe' });
			assert.ok(new X509Certificate(signed).verify(readCertificate('ca.crt').publicKey));
		});

		describe('with an external CA and without super-admin.conf', () => {
			before(async () => {
				renameSync(join(ssl, 'ca.key'), join(dir, 'ca.key'));
				await install(['control-plane all']);
				rmSync(join(root, 'etc/kubernetes/super-admin.conf'));
				await assert.rejects(install(['control-plane all']), /super-admin\.conf/);
			});

			it('gets a flag in a rollout, which finds no flag that was set by hand', async () => {
				const { changes, handFlags } = await planNode([{ ...cluster, controllerManager: withFlag('v', '3') }]);
				assert.match(changes[0].original, /--cluster-signing-key-file=\n/);
				assert.deepEqual([changes.map(linesAddedBy), handFlags], [[['    - --v=3']], []]);
			});

			it('gets no volume for the certificates of an external etcd in that folder', async () => {
				const files = {
					caFile: 'etcd/ca.crt',
					certFile: 'apiserver-etcd-client.crt',
					keyFile: 'apiserver-etcd-client.key',
				};
				const paths = Object.fromEntries(Object.entries(files).map(([field, name]) => [field, join(ssl, name)]));
				const stored = { ...cluster, etcd: { external: { endpoints: ['https://127.0.0.1:2379'], ...paths } } };
				const { changes } = await planNode([{ ...stored, apiServer: withFlag('v', '3') }], stored);
				assert.deepEqual(changes.map(linesAddedBy), [['    - --v=3']]);
			});

			it('reissues the certificates of the other CAs, and no new SAN', async () => {
				for (const name of ['etcd/peer', 'apiserver-etcd-client', 'front-proxy-client']) {
					await reissue(join(ssl, `${name}.crt`));
				}
				const apiServer = { certSANs: ['new.shop.test'] };
				await assert.rejects(planNode([{ ...cluster, apiServer }]), new RegExp(`${ssl}/apiserver\\.crt`));
			});
		});
	});
}
