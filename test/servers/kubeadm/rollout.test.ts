import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { ensureKubernetes } from '../../../scripts/setup/kubernetes.mjs';
import { parseFile } from '../../../src/config/parse/index.ts';
import { localShell } from '../../../src/host/node/shell.ts';
import { listFileDifferences, readPresent } from '../../../src/operations/rollout/file-differences.ts';
import { readKubeadmFile } from '../../../src/operations/rollout/kubeadm-file.ts';
import { listNotes } from '../../../src/operations/rollout/notes.ts';
import { compareConfigurations } from '../../../src/operations/run/rollout/compare-configurations.ts';
import { Beside } from '../../../src/operations/run/rollout/copy-files.ts';
import { mergeNode } from '../../../src/operations/run/rollout/merge-node.ts';
import { Kubeadm } from '../../../src/operations/run/rollout/render.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { toConfigMaps } from '../../unit/operations/rollout/config-maps.ts';

const base = { apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration', kubernetesVersion: 'v1.34.3' };
const kubeletBase = { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' };
const args = flags => ({ extraArgs: Object.entries(flags).map(([name, value]) => ({ name, value })) });

/** The real kubeadm writes all files. The node is a folder, and its state is written here. */
describe('The difference that a rollout applies to the files of a node', function () {
	this.timeout(120_000);
	const { PATH } = process.env;
	let dir, login, kubeadm, present;

	const pathOf = (component: string) => join(dir, `${component}.yaml`);
	const edit = (component: string, change) =>
		writeFileSync(pathOf(component), change(readFileSync(pathOf(component), 'utf8')));

	/** `running` is the configuration with which the node was set up. */
	async function install(cluster, kubelet = {}, running = { cluster, kubelet }): Promise<void> {
		const texts = ({ cluster: own, kubelet: ofKubelet }) => [
			stringify({ ...base, ...own }),
			stringify({ ...kubeletBase, ...ofKubelet }),
		];
		const [ofNode, kubeletOfNode] = texts(running);
		for (const [component, text] of await kubeadm.writeManifests(ofNode, '')) writeFileSync(pathOf(component), text);
		writeFileSync(pathOf('kubelet'), await kubeadm.writeKubeletFile(ofNode, kubeletOfNode, ''));
		const [stored, storedKubelet] = texts({ cluster, kubelet });
		present = { cluster: await kubeadm.normalize(stored, ''), kubelet: storedKubelet };
	}

	async function merge(documents, files = {}) {
		const text = documents.map(each => stringify(each)).join('---\n');
		const request = { name: 'kubeadm.yaml', text, readBeside: async name => files[name] };
		const compared = await compareConfigurations(present, readKubeadmFile(request), request.name, kubeadm);
		const node = { machine: login.machine, others: [], facts: {} };
		const { stages, files: merged, isIncomplete } = await mergeNode(login, node, compared, new Beside(request));
		const texts = Object.fromEntries(stages.flat().map(({ path, text: own }) => [path.slice(dir.length + 1), own]));
		return { texts, notes: listNotes(merged).join('\n'), next: compared.next, isIncomplete };
	}

	before(async () => {
		process.env['PATH'] = `${dirname((await ensureKubernetes('kubeadm', '1.34')).file)}:${PATH}`;
		dir = makeTempDir('rollout');
		const pods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map(component => ({
			component,
			manifests: [pathOf(component)],
			flags: { 'advertise-address': '192.0.2.10' },
			paths: [{ namedBy: 'client-ca-file', path: join(dir, 'pki', 'ca.crt') }],
		}));
		const kubelet = { component: 'kubelet', flags: { config: pathOf('kubelet'), 'pod-max-pids': '9' }, paths: [] };
		const state = {
			nodeName: 'cp-1',
			components: [...pods, kubelet],
			files: [],
			kubeconfigs: [],
			certificates: [],
			addresses: [],
		};
		login = { machine: { name: 'cp-1', state }, shell: localShell('cp-1', new AbortController().signal) };
		kubeadm = new Kubeadm(login);
	});

	after(() => {
		process.env['PATH'] = PATH;
		removeTempDir(dir);
	});

	it('is refused for exactly the files that get a warning in the editor', async () => {
		const own = { networking: { podSubnet: '10.244.0.0/16' }, controlPlaneEndpoint: 'api.test:6443' };
		await install(own, { maxPods: 110 });
		// As kubeadm uploads it: with its defaults, and without the socket of a node.
		present.kubelet = stringify({ ...parse(readFileSync(pathOf('kubelet'), 'utf8')), containerRuntimeEndpoint: '' });
		const stored = readPresent(toConfigMaps(present.cluster, present.kubelet));
		const edits = [
			{},
			{ kubernetesVersion: undefined, clusterName: 'kubernetes', certificateValidityPeriod: '8760h' },
			{ kubernetesVersion: 'v1.34.4' },
			{ controlPlaneEndpoint: 'api.test' },
			{ controlPlaneEndpoint: undefined },
			{ networking: undefined },
			{ networking: { ...own.networking, serviceSubnet: '10.100.0.0/16' } },
			{ imageRepository: 'mirror.test' },
			{ dns: { disabled: false }, etcd: { local: { dataDir: '/var/lib/etcd' } } },
			{ etcd: { local: { serverCertSANs: ['a.test'] } } },
			{ etcd: { local: args({ 'data-dir': '/srv/etcd' }) } },
			{ etcd: { local: args({ 'data-dir': '/var/lib/etcd', 'snapshot-count': '5000' }) } },
			{ apiServer: args({ 'secure-port': '6443', profiling: 'false' }) },
			{ apiServer: args({ 'secure-port': '443' }) },
			{ controllerManager: args({ 'node-cidr-mask-size': '25' }) },
		].map(each => ({ ...base, ...own, ...each }));
		const ofKubelet = [
			{ maxPods: 50 },
			{ cgroupDriver: 'systemd' },
			{ cgroupDriver: 'cgroupfs' },
			{ clusterDomain: 'a.test' },
		];
		const [warned, refused] = [[], []];
		for (const document of [...edits, ...ofKubelet.map(each => ({ ...kubeletBase, ...each }))]) {
			const differences = listFileDifferences(parseFile({ path: 'kubeadm.yaml', text: stringify(document) }), stored);
			if (differences.some(({ refusal }) => refusal)) warned.push(document);
			await merge([document]).catch(error => {
				assert.match(error.message, /cannot be rolled out|rollout cannot change/);
				refused.push(document);
			});
		}
		assert.deepEqual(warned, refused);
		assert.equal(refused.length, 11);
	});

	const volume = (name: string) => ({
		name,
		hostPath: join(dir, name),
		mountPath: `/etc/${name}`,
		pathType: 'DirectoryOrCreate',
	});
	const rich = () => ({
		apiServer: {
			...args({ 'audit-log-path': '-', 'enable-admission-plugins': 'NodeRestriction,AlwaysPullImages' }),
			extraEnvs: [{ name: 'GOGC', value: '50' }],
			extraVolumes: [volume('audit')],
		},
		scheduler: args({ 'bind-address': '192.0.2.10', v: '2' }),
		etcd: { local: args({ 'listen-metrics-urls': 'http://127.0.0.1:2391' }) },
	});

	for (const [title, from, to] of [
		['adds', () => ({}), rich],
		['removes', rich, () => ({})],
	]) {
		it(`${title} flags, variables, volumes and what kubeadm derives from them, as kubeadm would`, async () => {
			await install(from());
			const { texts } = await merge([{ ...base, ...to() }]);
			const expected = await kubeadm.writeManifests(stringify({ ...base, ...to() }), '');
			assert.deepEqual(Object.keys(texts), ['etcd.yaml', 'kube-apiserver.yaml', 'kube-scheduler.yaml']);
			for (const [name, text] of Object.entries(texts)) {
				const [actual, wanted] = [text, expected.get(name.replace('.yaml', ''))].map(each => parse(each).spec);
				for (const {
					containers: [container],
					volumes,
				} of [actual, wanted]) {
					container.command.sort();
					for (const list of [volumes, container.volumeMounts]) list.sort((a, b) => a.name.localeCompare(b.name));
				}
				assert.deepEqual(actual, wanted, name);
			}
		});
	}

	it('leaves the comments, the cluster of a member and the flags of a person as they are', async () => {
		await install({});
		edit(
			'etcd',
			text =>
				`# mine\n${text.replace(/--initial-cluster=.*/, '$&,cp-2=https://192.0.2.11:2380\n    - --max-wals\n    - "7" # why')}`,
		);
		const { texts, notes } = await merge([{ ...base, etcd: { local: args({ 'quota-backend-bytes': '8589934592' }) } }]);
		assert.equal(
			texts['etcd.yaml'].replace('    - --quota-backend-bytes=8589934592\n', ''),
			readFileSync(pathOf('etcd'), 'utf8'),
		);
		assert.match(notes, /^Set by hand or by a patch, and left as it is: --max-wals of etcd on cp-1\.[^\n]*$/);
	});

	it('keeps and names an admission plugin that a person has added', async () => {
		await install({});
		edit('kube-apiserver', text => text.replace('=NodeRestriction', '$&,AlwaysPullImages'));
		const apiServer = args({ 'enable-admission-plugins': 'NodeRestriction,DenyServiceExternalIPs' });
		const { texts, notes, isIncomplete } = await merge([{ ...base, apiServer }]);
		assert.match(texts['kube-apiserver.yaml'], /=NodeRestriction,DenyServiceExternalIPs,AlwaysPullImages\n/);
		assert.match(notes, /^Set by hand or by a patch, and left as it is: --enable-admission-plugins /);
		assert.equal(isIncomplete, false);
	});

	it('changes no node for a flag that moves from the nodes into extraArgs', async () => {
		const cluster = { scheduler: args({ profiling: 'false' }) };
		await install({}, {}, { cluster, kubelet: {} });
		const { texts, notes, next } = await merge([{ ...base, ...cluster }]);
		assert.deepEqual([texts, notes], [{}, '']);
		assert.match(next.cluster, /name: profiling/);
	});

	it('applies what the ConfigMaps have and the node has missed, unless that opens something', async () => {
		const cluster = { scheduler: args({ 'bind-address': '0.0.0.0', v: '2' }) };
		const kubelet = { maxPods: 150, readOnlyPort: 10_255 };
		await install(cluster, kubelet, { cluster: {}, kubelet: {} });
		const { texts, notes, next, isIncomplete } = await merge([
			{ ...base, ...cluster },
			{ ...kubeletBase, ...kubelet },
		]);
		assert.equal(isIncomplete, true);
		assert.equal(
			texts['kube-scheduler.yaml'].replace('    - --v=2\n', ''),
			readFileSync(pathOf('kube-scheduler'), 'utf8'),
		);
		assert.equal(texts['kubelet.yaml'].replace('maxPods: 150\n', ''), readFileSync(pathOf('kubelet'), 'utf8'));
		assert.match(notes, /left as it is: --bind-address of kube-scheduler.*\n.*left as it is: readOnlyPort of kubelet/);
		assert.deepEqual(next, present);
	});

	it("changes only these fields of the kubelet's file and of its ConfigMap", async () => {
		await install({}, { failSwapOn: false, containerLogMaxFiles: 3 });
		edit('kubelet', text => `${text}resolvConf: /etc/own.conf\n`);
		const added = {
			systemReserved: { cpu: '100m' },
			allowedUnsafeSysctls: ['net.core.somaxconn'],
			shutdownGracePeriod: '30s',
		};
		const { texts, next } = await merge([{ ...kubeletBase, failSwapOn: false, ...added }]);
		const { containerLogMaxFiles: _removed, ...kept } = parse(readFileSync(pathOf('kubelet'), 'utf8'));
		assert.deepEqual(parse(texts['kubelet.yaml']), { ...kept, ...added });
		assert.deepEqual(parse(next.kubelet), { ...kubeletBase, failSwapOn: false, ...added });
		assert.equal(next.cluster, present.cluster);
	});

	it('takes the version of the cluster for a file without one, and reads v1beta3', async () => {
		await install({});
		const old = { apiVersion: 'kubeadm.k8s.io/v1beta3', kind: base.kind, scheduler: { extraArgs: { v: '3' } } };
		const { texts, next } = await merge([old]);
		assert.deepEqual(Object.keys(texts), ['kube-scheduler.yaml']);
		assert.match(next.cluster, /^kubernetesVersion: v1\.34\.3$/m);
	});

	describe('with a file that a flag names', () => {
		const withFile = (flag: string, folder: string, name: string) => [
			{ ...base, apiServer: { ...args({ [flag]: `/etc/${folder}/${name}` }), extraVolumes: [volume(folder)] } },
		];
		const put = (folder: string, name: string) => {
			mkdirSync(join(dir, folder), { recursive: true });
			writeFileSync(join(dir, folder, name), 'old\n');
		};
		before(() => install({}));

		it('copies it through the volume, before the manifest, and only if it differs', async () => {
			const documents = withFile('audit-policy-file', 'audit', 'policy.yaml');
			const changed = async files => Object.keys((await merge(documents, files)).texts);
			await assert.rejects(changed({}), /which cp-1 does not have\. Save it as policy\.yaml beside kubeadm\.yaml/);
			assert.deepEqual(await changed({ 'policy.yaml': 'old\n' }), ['audit/policy.yaml', 'kube-apiserver.yaml']);
			put('audit', 'policy.yaml');
			assert.deepEqual(await changed({ 'policy.yaml': 'old\r\n' }), ['kube-apiserver.yaml']);
			assert.deepEqual(await changed({}), ['kube-apiserver.yaml']);
			rmSync(join(dir, 'audit'), { recursive: true });
		});

		it('overwrites neither a CA nor encryption keys', async () => {
			put('pki', 'ca.crt');
			await assert.rejects(
				merge(withFile('oidc-ca-file', 'pki', 'ca.crt'), { 'ca.crt': 'new\n' }),
				/needs for something else/,
			);
			put('keys', 'keys.yaml');
			const documents = withFile('encryption-provider-config', 'keys', 'keys.yaml');
			await assert.rejects(merge(documents, { 'keys.yaml': 'new\n' }), /does not change encryption keys/);
		});
	});

	describe('refuses', () => {
		before(() => install({}));
		for (const [document, reason] of [
			[
				{ ...base, kubernetesVersion: 'v1.34.1' },
				/kubernetesVersion is "v1\.34\.1" in the file and "v1\.34\.3" in the cluster/,
			],
			[{ ...base, networking: { serviceSubnet: '10.97.0.0/16' } }, /networking\.serviceSubnet.*keep the addresses/],
			[{ ...base, controlPlaneEndpoint: 'api.test:6443' }, /controlPlaneEndpoint.*not set in the cluster/],
			[{ ...base, etcd: { local: { dataDir: '/data' } } }, /dataDir.*without its data/],
			[{ ...base, certificatesDir: '/pki' }, /certificatesDir/],
			[{ ...base, etcd: { local: args({ name: 'all' }) } }, /--name of etcd on cp-1\. Each node needs its own value/],
			[{ ...base, scheduler: args({ v: '${LEVEL}' }) }, /--v of kube-scheduler has a placeholder/],
			[{ ...base, apiserver: {} }, /does not accept kubeadm\.yaml: unknown field "apiserver"/],
			[{ ...kubeletBase, maxpods: 9 }, /does not accept kubeadm\.yaml: unknown field "maxpods"/],
			[{ ...kubeletBase, cgroupDriver: 'cgroupfs' }, /cgroupDriver of kubelet.*drained/],
		]) {
			it(reason.source.replaceAll('\\', ''), () => assert.rejects(merge([document]), reason));
		}
	});
});
