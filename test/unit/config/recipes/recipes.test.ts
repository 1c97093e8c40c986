import assert from 'node:assert/strict';
import { parse, parseAllDocuments } from 'yaml';
import { auditLoggingRecipe } from '../../../../src/config/recipes/audit-logging.ts';
import { findIssuerProblem, oidcRecipe, whyNoOidc } from '../../../../src/config/recipes/oidc.ts';
import { findOwnCluster } from '../../../../src/config/recipes/own-cluster.ts';
import { cluster, fileOf } from '../editor/file-of.ts';
import { findings } from '../lint-of.ts';
import { cook, serverOf } from './cook.ts';

const audit = auditLoggingRecipe();
const oidc = oidcRecipe('https://sso.corp.test/realms/ops', '1234');
const kubelet = '---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

function apiServerOf(text: string) {
	const { extraArgs, extraVolumes = [] } = parseAllDocuments(text)[0].toJS().apiServer;
	const flags = Array.isArray(extraArgs)
		? extraArgs.map(({ name, value }) => [name, value])
		: Object.entries(extraArgs);
	assert.equal(new Set(flags.map(([name]) => name)).size, flags.length);
	return { flags: Object.fromEntries(flags), volumes: extraVolumes };
}

const withFlags = (flags: Record<string, string>, ...more: string[]) =>
	cluster(
		'v1beta4',
		'apiServer:',
		'  extraArgs:',
		...Object.entries(flags).map(([name, value]) => `  - {name: ${name}, value: "${value}"}`),
		...more,
	);
const withVolume = (volume: string) => cluster('v1beta4', 'apiServer:', '  extraVolumes:', `  - ${volume}`);

describe('A recipe', () => {
	for (const [api, version, flag, none] of [
		['v1beta3', '1.30.4', ['    profiling: "false" # Benchmark'], '{}'],
		['v1beta4', '1.34.3', ['  - name: profiling', '    value: "false" # Benchmark'], '[]'],
	] as const) {
		const volume = ['  extraVolumes:', '  - name: audit-log', '    hostPath: /srv/a', '    mountPath: /srv/a'];
		const shapes = {
			'no apiServer': [],
			'an empty apiServer': ['apiServer: {}', 'scheduler: {}'],
			'an apiServer without a value': ['apiServer:'],
			'other fields': ['apiServer:', '  certSANs: [api.corp.test]', 'scheduler: {}'],
			'empty lists': ['apiServer:', `  extraArgs: ${none}`, '  extraVolumes: []'],
			'other flags': ['apiServer:', '  extraArgs:', ...flag],
			'other volumes': ['apiServer:', ...volume],
			'volumes before flags': ['apiServer:', ...volume, '  extraArgs:', ...flag],
		};
		for (const [shape, lines] of Object.entries(shapes)) {
			it(`adds all its settings once, and no finding, to ${api} with ${shape}`, () => {
				const before = cluster(api, `kubernetesVersion: v${version}`, ...lines) + kubelet;
				const { text } = cook(cook(before, audit).text, oidc);
				const { flags, volumes } = apiServerOf(text);
				const { profiling, ...added } = flags;
				assert.equal(profiling, before.includes('profiling') ? 'false' : undefined);
				assert.deepEqual(added, {
					'audit-policy-file': '/etc/kubernetes/audit/audit-policy.yaml',
					'audit-log-path': '/var/log/kubernetes/audit/audit.log',
					'audit-log-maxage': '30',
					'audit-log-maxbackup': '10',
					'audit-log-maxsize': '100',
					'oidc-issuer-url': 'https://sso.corp.test/realms/ops',
					'oidc-client-id': '1234',
					'oidc-username-claim': 'sub',
					'oidc-username-prefix': 'oidc:',
					'oidc-groups-claim': 'groups',
					'oidc-groups-prefix': 'oidc:',
				});
				assert.deepEqual(
					volumes.slice(-2).map(each => [each.hostPath, each.mountPath, each.readOnly, each.pathType]),
					[
						['/etc/kubernetes/audit', '/etc/kubernetes/audit', true, 'DirectoryOrCreate'],
						['/var/log/kubernetes/audit', '/var/log/kubernetes/audit', false, 'DirectoryOrCreate'],
					],
				);
				assert.equal(new Set(volumes.map(({ name }) => name)).size, before.includes('/srv/a') ? 3 : 2);
				assert.equal(Array.isArray(parseAllDocuments(text)[0].toJS().apiServer.extraArgs), api === 'v1beta4');
				assert.ok(text.endsWith(kubelet));
				const known = findings(before).map(({ check }) => check);
				assert.deepEqual(
					findings(text).flatMap(({ check, message }) => (known.includes(check) ? [] : message)),
					[],
				);
				assert.deepEqual([cook(text, audit), cook(text, oidc)], Array(2).fill({ text, files: [] }));
			});
		}
	}

	it('keeps the value of a flag that is set', () => {
		const { flags } = apiServerOf(cook(withFlags({ 'audit-log-maxage': '365' }), audit).text);
		assert.deepEqual([flags['audit-log-maxage'], flags['audit-log-maxsize']], ['365', '100']);
	});

	it('makes no policy if the file names one, because a rollout would replace that of the nodes', () => {
		const { text, files } = cook(withFlags({ 'audit-policy-file': '/etc/kubernetes/pki/audit-policy.yaml' }), audit);
		assert.deepEqual(files, []);
		assert.deepEqual(
			apiServerOf(text).volumes.map(({ name }) => name),
			['audit-log'],
		);
	});

	it('does not start to delete the old files of a log that is set up', () => {
		const { flags } = apiServerOf(cook(withFlags({ 'audit-log-path': '-' }), audit).text);
		assert.deepEqual(Object.keys(flags), ['audit-log-path', 'audit-policy-file']);
	});

	it('uses a volume that has its folder, and refuses one that cannot serve', () => {
		const logs = 'name: logs, mountPath: /var/log/kubernetes';
		const { volumes } = apiServerOf(cook(withVolume(`{${logs}, hostPath: /var/log/kubernetes/}`), audit).text);
		assert.deepEqual(
			volumes.map(({ name }) => name),
			['logs', 'audit-policy'],
		);
		const readOnly = withVolume(`{${logs}, hostPath: /var/log/kubernetes, readOnly: true}`);
		assert.throws(() => cook(readOnly, audit), /"logs" is read-only/);
		assert.throws(() => cook(withVolume(`{${logs}, hostPath: /srv}`), audit), /"logs", which has another path/);
	});

	it('mounts a policy that the file names, and no more of its folder', () => {
		const { text, files } = cook(withFlags({ 'audit-policy-file': '/etc/kubernetes/policy.yaml' }), audit);
		const [{ mountPath, readOnly, pathType }] = apiServerOf(text).volumes;
		assert.deepEqual([mountPath, readOnly, pathType, files], ['/etc/kubernetes/policy.yaml', true, 'File', []]);
		assert.deepEqual(cook(text, audit), { text, files: [] });
	});

	it('refuses flags that a placeholder hides', () => {
		assert.throws(() => cook(cluster('v1beta4', 'apiServer:', '  extraArgs: ${FLAGS}'), audit), /placeholder/);
	});

	it('is only for a valid file with one ClusterConfiguration', () => {
		const one = cluster('v1beta4');
		for (const text of [kubelet, `${one}---\n${one}`, `${one}a: "b\n`]) {
			assert.equal(findOwnCluster(fileOf(text)), undefined, text);
		}
	});
});

describe('A recipe for a file with patches', () => {
	const init = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches: {directory: /srv/overrides}\n';
	const before = `${cluster('v1beta4', 'kubernetesVersion: v1.34.3')}---\n${init}`;
	const addFlag = (value: string) => ({
		'overrides/kube-apiserver+json.json': JSON.stringify([{ op: 'add', path: '/spec/containers/0/command/-', value }]),
	});
	const mount = (name: string, mountPath: string, source: object) => ({
		'overrides/kube-apiserver.json': JSON.stringify({
			spec: {
				containers: [{ name: 'kube-apiserver', volumeMounts: [{ name, mountPath }] }],
				volumes: [{ name, ...source }],
			},
		}),
	});

	it('adds no flag and no volume that a patch has', () => {
		const patches = { ...addFlag('--audit-log-path=/logs/a'), ...mount('audit-policy', '/logs', { emptyDir: {} }) };
		const { flags, volumes } = apiServerOf(cook(before, audit, patches).text);
		assert.deepEqual(
			[Object.keys(flags), volumes.map(({ name }) => name)],
			[['audit-policy-file'], ['audit-policy-2']],
		);
	});

	it('mounts a policy that a patch names', () => {
		const { text, files } = cook(before, audit, addFlag('--audit-policy-file=/srv/policy.yaml'));
		const paths = apiServerOf(text).volumes.map(({ mountPath }) => mountPath);
		assert.deepEqual([paths, files], [['/srv/policy.yaml', '/var/log/kubernetes/audit'], []]);
	});

	it('writes no log to a volume that ends with the pod', () => {
		assert.throws(() => cook(before, audit, mount('logs', '/var/log', { emptyDir: {} })), /"logs"/);
	});

	it('adds no OIDC flags beside an authentication file of a patch', () => {
		assert.match(whyNoOidc(serverOf(before, addFlag('--authentication-config=/a.yaml'))), /authentication-config/);
		assert.equal(whyNoOidc(serverOf(before, addFlag('--v=2'))), undefined);
	});

	it('knows when it has not seen the patches', () => {
		const unknown = [{}, addFlag('--v=2')].map(patches => serverOf(before, patches).unknownPatches);
		assert.deepEqual(unknown, ['/srv/overrides', undefined]);
	});
});

describe('The policy of the recipe for audit logging', () => {
	const [policy, ...others] = cook(cluster('v1beta4'), audit).files;

	it('has the name in its flag, and no finding', () => {
		assert.deepEqual([policy.name, others], ['audit-policy.yaml', []]);
		assert.deepEqual(findings(policy.text), []);
	});

	it('logs Secrets without their content, before any other rule', () => {
		const [{ level, resources, ...conditions }] = parse(policy.text).rules;
		assert.deepEqual([level, conditions], ['Metadata', {}]);
		assert.ok(resources.some(each => each.group === '' && each.resources.includes('secrets')));
	});
});

describe('The recipe for OIDC', () => {
	it('is not for a file with an issuer or an authentication file', () => {
		const why = (flags: Record<string, string>) => whyNoOidc(serverOf(withFlags(flags)));
		assert.equal(why({ profiling: 'false' }), undefined);
		assert.match(why({ 'oidc-issuer-url': 'https://a.test' }), /already sets oidc-issuer-url/);
		assert.match(why({ 'authentication-config': '/etc/kubernetes/pki/a.yaml' }), /Add the issuer to that file/);
	});

	it('takes only issuers with which the API server starts', () => {
		for (const url of ['https://a.test', 'https://a.test:8443/realms/b/', 'https://[2001:db8::1]/dex']) {
			assert.equal(findIssuerProblem(url), undefined, url);
		}
		const wrong = [
			'',
			'a.test',
			'http://a.test',
			'https://',
			'https://u@a.test',
			'https://a.test/?x',
			'https://a.test#x',
		];
		for (const url of [...wrong, 'https://a.test:port', 'https://a.test/b c']) {
			assert.match(findIssuerProblem(url) ?? '', /https URL/, url);
		}
	});
});
