import assert from 'node:assert/strict';
import { stringify } from 'yaml';
import apis from '../../../../src/config/schema/data/kubernetes-apis.json' with { type: 'json' };
import { newestMinor, oldestMinor } from '../../../../src/config/schema/flags/kubernetes-flags.ts';
import { maskFile } from '../../../../src/host/mask/mask-state.ts';
import { check } from '../../../support/upgrade-report.ts';
import { apiServer, clusterOfVersion, file, kubelet, manager } from '../../config/kubeadm/files.ts';

const severitiesOf = ({ items }, pattern) =>
	items.filter(({ message }) => pattern.test(message)).map(each => each.severity);
const from = (version, ...lines) => ({ 'k.yaml': clusterOfVersion(version, ...lines) });

describe('the APIs of the next release', () => {
	it('are known for each release that has a table of flags', () => {
		const minors = Array.from({ length: newestMinor - oldestMinor + 1 }, (_, index) => String(oldestMinor + index));
		assert.deepEqual(Object.keys(apis.origins), minors);
	});

	for (const [value, blocks] of [
		['networking.k8s.io/v1alpha1=true', true],
		['api/all=true,networking.k8s.io/v1alpha1/ipaddresses=false', true],
		['settings.k8s.io/v1alpha1', true],
		['flowcontrol.apiserver.k8s.io/v1beta3=true', false],
		['api/beta=true,api/v1=true,v1/pods=true,api/legacy=false', false],
	]) {
		it(`${blocks ? 'block' : 'allow'} runtime-config ${value} in 1.34`, () => {
			const { found } = check('1.34', from('v1.33.4', apiServer({ 'runtime-config': value })));
			assert.deepEqual(found, blocks ? ['removed config/apiserver-api-unknown'] : []);
		});
	}

	it('block the runtimeConfig of kind', () => {
		const text = `apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\nruntimeConfig:\n  api/alpha: "true"\n  scheduling.k8s.io/v1alpha1: "true"\n`;
		assert.deepEqual(
			[check('1.35', { 'k.yaml': text }).errors, check('1.36', { 'k.yaml': text }).errors[0].location.line],
			[[], 5],
		);
	});

	it('block an object in a List and in JSON, but not one that it refers to', () => {
		const old = { apiVersion: 'resource.k8s.io/v1alpha3', kind: 'DeviceClass' };
		const list = { apiVersion: 'v1', kind: 'List', items: [{ apiVersion: 'v1', kind: 'Pod', owner: old }, old] };
		const texts = [
			stringify(list, { aliasDuplicateObjects: false }),
			JSON.stringify(list, undefined, 4),
			JSON.stringify(old, undefined, 2),
		];
		assert.deepEqual(
			texts.map(text => check('1.34', { a: text }).errors.map(({ location }) => location.line)),
			[[9], [14], [2]],
		);
	});

	it('name a replacement that the new release serves, and when it can be applied', () => {
		const remedyOf = (to, apiVersion, kind) =>
			check(to, { 'a.yaml': `apiVersion: ${apiVersion}\nkind: ${kind}\n` }).errors[0]?.remedy;
		assert.match(
			remedyOf('1.34', 'admissionregistration.k8s.io/v1beta1', 'ValidatingAdmissionPolicy'),
			/admissionregistration.k8s.io\/v1\. Its fields can differ\.$/,
		);
		assert.match(remedyOf('1.34', 'resource.k8s.io/v1alpha3', 'DeviceClass'), /io\/v1\..*after the upgrade/);
		assert.match(remedyOf('1.26', 'flowcontrol.apiserver.k8s.io/v1beta1', 'FlowSchema'), /io\/v1beta3/);
		assert.match(remedyOf('1.29', 'networking.k8s.io/v1alpha1', 'ClusterCIDR'), /no other version/);
		assert.equal(remedyOf('1.34', 'resource.k8s.io/v1alpha3', 'DeviceTaintRule'), undefined);
	});
});

describe('static pods in an upgrade to 1.34', () => {
	const pod = (spec, container = '') =>
		`apiVersion: v1\nkind: Pod\nmetadata: {name: haproxy}\nspec:\n  ${spec}\n  containers:\n  - name: a\n    image: haproxy:3\n    ${container}\n`;
	const onNode = 'etc/kubernetes/manifests/haproxy.yaml';

	for (const spec of [
		'serviceAccountName: proxy',
		'imagePullSecrets: [{name: registry}]',
		'resourceClaims: [{name: a, resourceClaimName: a}]',
		'volumes: [{name: a, projected: {sources: [{serviceAccountToken: {path: token}}]}}]',
		'initContainers: [{name: b, image: b, envFrom: [{secretRef: {name: a}}]}]',
	]) {
		it(`block it with ${spec}, but neither the upgrade before nor in another folder`, () => {
			assert.deepEqual(check('1.34', { ...from('v1.33.4'), [onNode]: pod(spec) }).found, [
				'removed config/static-pod-invalid',
			]);
			assert.deepEqual(severitiesOf(check('1.33', { ...from('v1.32.4'), [onNode]: pod(spec) }), /static pod/), []);
			assert.deepEqual(check('1.34', { ...from('v1.33.4'), 'manifests/haproxy.yaml': pod(spec) }).found, []);
		});
	}

	it('block it in the masked file of a host', () => {
		const text = maskFile({ path: `/${onNode}`, use: 'manifest', text: pod('imagePullSecrets: [{name: registry}]') });
		assert.deepEqual(check('1.34', { [`cp-1:/${onNode}`]: text }).found, ['removed config/static-pod-invalid']);
	});

	it('do not block it with empty references, or while the feature gate is off', () => {
		assert.deepEqual(check('1.34', { [onNode]: pod('imagePullSecrets: []\n  serviceAccountName: ""') }).found, []);
		const texts = {
			[onNode]: pod('serviceAccountName: proxy'),
			'kubelet.yaml': kubelet('featureGates: {PreventStaticPodAPIReferences: false}'),
		};
		assert.deepEqual(severitiesOf(check('1.35', texts), /static pod/), []);
		assert.deepEqual(severitiesOf(check('1.37', texts), /static pod/), ['error']);
	});
});

describe('the notes of a release', () => {
	const site = `apiVersion: apps/v1\nkind: Deployment\nspec:\n  template:\n    spec:\n      volumes:\n      - name: src\n        gitRepo:\n          repository: https://example.org/a.git\n`;

	it('block a gitRepo volume in 1.33, or in 1.36 if the feature gate keeps it', () => {
		const withGate = version => ({
			'k.yaml': file(clusterOfVersion(version), kubelet('featureGates: {GitRepoVolumeDriver: true}')),
			'site.yaml': site,
		});
		assert.equal(check('1.33', { ...from('v1.32.3'), 'site.yaml': site }).errors[0].location.line, 8);
		assert.deepEqual(
			[check('1.33', withGate('v1.32.3')), check('1.36', withGate('v1.35.3'))].map(each =>
				severitiesOf(each, /gitRepo/),
			),
			[[], ['error']],
		);
		assert.deepEqual(check('1.33', { 'values.yaml': 'gitRepo:\n  repository: a\n' }).items, []);
	});

	it('name the folder of FlexVolume drivers, unless it is mounted', () => {
		const flag = manager({ 'flex-volume-plugin-dir': '/opt/flex' });
		const mounted = flag.replace(/\}$/, ', extraVolumes: [{name: a, hostPath: /opt/flex, mountPath: /opt/flex}]}');
		assert.deepEqual(
			[flag, mounted].map(line => severitiesOf(check('1.36', from('v1.35.2', line)), /FlexVolume/)),
			[['info'], []],
		);
	});

	it('warn of eventRecordQPS: 0 in 1.37', () => {
		const judge = (to, value) =>
			severitiesOf(
				check(to, { 'k.yaml': file(clusterOfVersion('v1.36.1'), kubelet(`eventRecordQPS: ${value}`)) }),
				/eventRecordQPS/,
			);
		assert.deepEqual([judge('1.37', 0), judge('1.37', 5), judge('1.36', 0)], [['warning'], [], []]);
	});

	it('block a feature gate that kubeadm 1.37 lacks', () => {
		const { found } = check('1.37', from('v1.36.1', 'featureGates: {NodeLocalCRISocket: true}'));
		assert.deepEqual(found, ['removed config/feature-gate-unknown']);
	});

	it('block the feature gates that 1.38 has removed', () => {
		const text = file(
			clusterOfVersion(
				'v1.37.4',
				apiServer({ 'feature-gates': 'DynamicResourceAllocation=true' }),
				manager({ 'feature-gates': 'SeparateTaintEvictionController=true' }),
			),
			kubelet('featureGates: {NodeSwap: true}'),
		);
		assert.deepEqual(check('1.38', { 'k.yaml': text }).found, Array(3).fill('removed config/component-gate-invalid'));
		assert.deepEqual(check('1.37', { 'k.yaml': text }).found, []);
	});

	it('warn of large OIDC keys in 1.38 only if the API server has an issuer', () => {
		const oidc = apiServer({ 'oidc-issuer-url': 'https://id.example.com', 'oidc-client-id': 'k' });
		const judge = (to, ...lines) => severitiesOf(check(to, from('v1.37.4', ...lines)), /OIDC/);
		assert.deepEqual([judge('1.38', oidc), judge('1.38'), judge('1.37', oidc)], [['warning'], [], []]);
	});

	it('name the ipvs mode in each upgrade from the one that deprecates it', () => {
		const proxy = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: ipvs\n';
		const lines = (version, to) =>
			check(to, { ...from(version), 'proxy.yaml': proxy })
				.items.filter(({ remedy }) => remedy.includes('nftables'))
				.map(({ location }) => `${location.file}:${location.line}`);
		assert.deepEqual(
			[lines('v1.33.4', '1.34'), lines('v1.34.3', '1.35'), lines('v1.36.4', '1.37')],
			[[], ['proxy.yaml:3'], ['proxy.yaml:3']],
		);
	});

	it('give SELinuxMount an item of its own', () => {
		const items = check('1.37', from('v1.36.1')).items.filter(({ message }) => /SELinuxMount\b/.test(message));
		assert.deepEqual(
			items.map(({ remedy }) => remedy.includes('selinux-warning-controller')),
			[true],
		);
	});
});

describe('etcd in an upgrade of files', () => {
	it('is not taken to be the newest if the release is a variable', () => {
		const { text } = check('1.33', from('"{{ release }}"'));
		assert.match(text, /installs etcd 3\.5\.[^]*The present version of etcd/);
		assert.doesNotMatch(text, /stays|3\.6/);
	});

	it('is said to be pinned, also by a variable', () => {
		const { text } = check('1.35', from('v1.34.3', 'etcd: {local: {imageTag: 3.6.5-0}}'));
		assert.match(text, /imageTag pins etcd to 3\.6\.5-0/);
		assert.doesNotMatch(text, /later patch release/);
		assert.match(
			check('1.35', from('v1.34.3', 'etcd: {local: {imageTag: "{{ tag }}"}}')).text,
			/imageTag is not known/,
		);
	});
});

describe('a removed flag behind a condition, in an upgrade to 1.34', () => {
	const flag = '    - name: cloud-provider\n      value: external';
	const judge = (open, close) => {
		const text = clusterOfVersion(
			'"{{ release }}"',
			'apiServer:\n  extraArgs:\n    - name: v\n      value: "2"',
			open,
			flag,
			close,
		);
		return severitiesOf(check('1.34', { 'kubeadm.yaml.j2': text }), /cloud-provider/).join();
	};
	for (const [open, expected] of [
		[`{% if kube_version is version('1.33.0', '<') %}`, ''],
		[`{% if kube_version is not version('v1.33', 'ge') %}`, ''],
		[`{% if cloud and k8s_version is version('1.33.0', operator='lt') -%}`, ''],
		[`{% if kube_version is version('1.33.0', '>=') %}\n{% else %}`, ''],
		[`{% if kube_minor | int < 33 %}`, ''],
		[`{{- if semverCompare "<v1.33.0-0" .kube_version }}`, ''],
		[`{{- if .kubernetes.version | semverCompare "<1.33" }}`, ''],
		[`{% if kube_version is version('1.30.0', '>=') %}`, 'warning'],
		[`{% if cloud or kube_version is version('1.33.0', '<') %}`, 'warning'],
		[`{% if cloud %}`, 'warning'],
		[`{% if kube_version is version('1.34.2', '<') %}`, 'info'],
		[`{% if crio_version is version('1.33.0', '<') %}`, 'info'],
		[`{% if kube_version is version(last_with_cloud, '<') %}`, 'info'],
	]) {
		it(`is ${expected || 'silent'} after ${open.replace('\n', ' ')}`, () => {
			assert.equal(judge(open, open.startsWith('{%') ? '{% endif %}' : '{{- end }}'), expected);
		});
	}
});

describe('templates of installers', () => {
	it('have no invalid value in a list item that is a variable', () => {
		const text = kubelet('tlsCipherSuites:', '{% for suite in suites %}', '- {{ suite }}', '{% endfor %}');
		assert.deepEqual(check('1.36', { 'kubelet.yaml.j2': text }).errors, []);
	});

	it('are not doubted for an API version that only older releases get', () => {
		const doubtsFor = limit => {
			const lines = [
				`{% if kubernetes_version is ansible.builtin.version('${limit}', '<') %}`,
				'apiVersion: kubeadm.k8s.io/v1beta2',
				'{% else %}',
				'apiVersion: kubeadm.k8s.io/v1beta3',
				'{% endif %}',
				'kind: ClusterConfiguration',
				'',
			];
			return check('1.34', { 'kubeadm.yaml.j2': lines.join('\n') }).unseen.filter(each => each.includes('v1beta2'))
				.length;
		};
		assert.deepEqual([doubtsFor('1.22.0'), doubtsFor('1.36.0')], [0, 1]);
	});
});
