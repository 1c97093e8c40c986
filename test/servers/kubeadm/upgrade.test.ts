import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { checkUpgrade, parseUpgradeTarget } from '../../../src/app/upgrade/check-upgrade.ts';
import { applyEdits, editsOf, parseFile } from '../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { listReleases } from './oracle.ts';
import { runPhases } from './run-phases.ts';
import { variations } from './variations.ts';

const flagsByHand = {
	etcd: ['--quota-backend-bytes=4294967296', '--listen-metrics-urls=http://0.0.0.0:2381'],
	'kube-apiserver': [
		'--encryption-provider-config=/srv/keys/config.yaml',
		'--enable-admission-plugins=NodeRestriction,AlwaysPullImages',
	],
	'kube-controller-manager': ['--bind-address=0.0.0.0'],
	'kube-scheduler': ['--profiling=false'],
};

function editByHand(pod) {
	const { spec, metadata } = (pod = structuredClone(pod));
	const [container] = spec.containers;
	for (const flag of flagsByHand[metadata.name]) {
		container.command = [...container.command.filter(each => each.split('=')[0] !== flag.split('=')[0]), flag];
	}
	if (metadata.name === 'kube-apiserver') {
		container.volumeMounts.push({ name: 'keys', mountPath: '/srv/keys', readOnly: true });
		spec.volumes.push({ name: 'keys', hostPath: { path: '/srv/keys', type: 'Directory' } });
	}
	return pod;
}

const listSettings = pods =>
	pods.flatMap(
		({
			spec: {
				containers: [{ name, command, volumeMounts }],
			},
		}) => [...command, ...volumeMounts.map(each => each.mountPath)].map(each => `${name} ${each}`),
	);

describe('what an upgrade undoes, compared to the manifests that kubeadm writes again', function () {
	this.timeout(300_000);
	let folder;
	before(() => (folder = makeTempDir('upgrade')));
	after(() => removeTempDir(folder));

	for (const { minor, version, apis, findKubeadm } of listReleases()) {
		const write = async text => {
			const root = mkdtempSync(join(folder, 'root-'));
			await runPhases(await findKubeadm(), root, text, ['control-plane all', 'etcd local']);
			const manifests = join(root, 'etc/kubernetes/manifests');
			return readdirSync(manifests).map(name => parse(readFileSync(join(manifests, name), 'utf8')));
		};
		const announce = (text, pods) => {
			const sources = [
				{ path: 'kubeadm.yaml', text },
				...pods.map(pod => ({ path: `manifests/${pod.metadata.name}`, text: stringify(pod) })),
			];
			const files = sources.map(source => parseFile(source));
			const { items } = checkUpgrade(
				{ files, skipped: [], run: undefined },
				parseUpgradeTarget(minor),
				defaultSettings,
			);
			return items
				.filter(({ check }) => check === 'config/static-pod-flag-lost')
				.map(({ location: { file, line, column }, fix }) => ({
					setting: `${file.split('/')[1]} ${sources
						.find(({ path }) => path === file)
						.text.split('\n')
						[line - 1].slice(column - 1)}`,
					fix: () => applyEdits(text, editsOf(fix, files[0])),
				}));
		};

		it(`announces exactly the settings that kubeadm ${minor} drops, and its fixes keep them`, async () => {
			const args = apis[0] === 'v1beta3' ? '    v: "2"' : '  - name: v\n    value: "2"';
			let text = `apiVersion: kubeadm.k8s.io/${apis[0]}\nkind: ClusterConfiguration\nkubernetesVersion: v${version}\nscheduler: {}\napiServer:\n  extraArgs:\n${args}\n`;
			const pods = (await write(text)).map(editByHand);
			const findGone = async () =>
				[...new Set(listSettings(pods)).difference(new Set(listSettings(await write(text))))].sort();
			const gone = await findGone();
			assert.equal(gone.length, 7);
			assert.deepEqual(
				announce(text, pods)
					.map(each => each.setting)
					.sort(),
				gone,
			);
			pods.forEach(() => (text = announce(text, pods)[0].fix()));
			assert.deepEqual([announce(text, pods), await findGone()], [[], []]);
		});

		it(`announces the variables, resources and probes that kubeadm ${minor} does not write again`, async () => {
			const hasVariables = apis[0] === 'v1beta4';
			const variables = hasVariables ? 'scheduler: {extraEnvs: [{name: GOGC, value: "50"}]}\n' : '';
			const text = `apiVersion: kubeadm.k8s.io/${apis[0]}\nkind: ClusterConfiguration\nkubernetesVersion: v${version}\n${variables}`;
			const pods = await write(text);
			const listLost = (): string[] => {
				const manifests = pods.map(pod => ({ path: `manifests/${pod.metadata.name}`, text: stringify(pod) }));
				const files = [{ path: 'kubeadm.yaml', text }, ...manifests].map(source => parseFile(source));
				const { items } = checkUpgrade(
					{ files, skipped: [], run: undefined },
					parseUpgradeTarget(minor),
					defaultSettings,
				);
				return items.map(({ message }) => message).filter(message => message.startsWith('The next kubeadm upgrade'));
			};
			assert.deepEqual(listLost(), []);
			const [etcd] = pods.find(pod => pod.metadata.name === 'etcd').spec.containers;
			etcd.env = [{ name: 'GOMEMLIMIT', value: '2GiB' }];
			etcd.resources = { requests: { cpu: '1', memory: '100Mi' }, limits: { memory: '4Gi' } };
			etcd.livenessProbe.failureThreshold = 30;
			assert.deepEqual(listLost(), [
				'The next kubeadm upgrade removes the variable GOMEMLIMIT from etcd.',
				'The next kubeadm upgrade sets resources.requests.cpu of etcd to 100m.',
				'The next kubeadm upgrade removes resources.limits.memory from etcd.',
				'The next kubeadm upgrade sets livenessProbe.failureThreshold of etcd to 8.',
			]);
		});

		it(`announces nothing for unchanged manifests of kubeadm ${minor}`, async () => {
			for (const text of variations(version, apis, 3, 8)) {
				assert.deepEqual(
					announce(text, await write(text)).map(each => each.setting),
					[],
					text,
				);
			}
		});
	}
});
