import assert from 'node:assert/strict';
import { etcdFlagNames } from '../../../src/config/schema/etcd/etcd-flags.ts';
import { kubernetesFlagNames } from '../../../src/config/schema/flags/kubernetes-flags.ts';
import { explainError } from '../../../src/logs/explain.ts';
import type { Finding } from '../../../src/model/finding.ts';
import { isSecuritySetting } from '../../../src/procedures/security-settings.ts';
import { installations } from '../../support/installations.ts';
import { readSourceTexts } from '../../support/source-texts.ts';
import { afterFix } from '../config/after-fix.ts';
import { findings } from '../config/lint-of.ts';

/** Without one of these, the component is less secure. */
const protective: Readonly<Record<string, readonly string[]>> = {
	'kube-apiserver': [
		...['authorization-mode', 'authorization-config', 'authentication-config', 'anonymous-auth', 'client-ca-file'],
		...['tls-cert-file', 'tls-min-version', 'tls-cipher-suites', 'encryption-provider-config', 'etcd-cafile'],
		...['audit-policy-file', 'audit-log-path', 'enable-admission-plugins', 'admission-control-config-file'],
		...['kubelet-certificate-authority', 'requestheader-allowed-names', 'api-audiences', 'oidc-required-claim'],
	],
	kubelet: ['authorization-mode', 'anonymous-auth', 'client-ca-file', 'read-only-port', 'rotate-certificates'],
	'kube-controller-manager': ['use-service-account-credentials', 'authorization-kubeconfig', 'root-ca-file'],
	'kube-scheduler': ['authentication-kubeconfig', 'tls-min-version'],
	etcd: ['client-cert-auth', 'peer-client-cert-auth', 'trusted-ca-file', 'peer-cert-allowed-cn', 'cipher-suites'],
};
const pairs = Object.entries(protective).flatMap(([program, flags]) => flags.map(flag => [program, flag] as const));

function asksToRemove(text: string): boolean {
	return /\b(?:remove|delete)\b/i.test(text.replace(/\bDo not [^.:]*/g, ''));
}

function manifest(
	program: string,
	words: readonly string[],
	version = program === 'etcd' ? '3.6.4-0' : 'v1.34.1',
): string {
	if (program === 'kubelet') {
		return `[Service]\nExecStart=/usr/bin/kubelet ${words.join(' ')}\n`;
	}
	const container = `{name: ${program}, image: "registry.k8s.io/${program}:${version}", command: ${JSON.stringify([program, ...words])}}`;
	return `apiVersion: v1\nkind: Pod\nmetadata: {name: ${program}}\nspec:\n  hostNetwork: true\n  containers:\n  - ${container}\n`;
}

function findAbout(text: string, check: RegExp): Finding {
	const found = findings(text).find(each => check.test(each.check));
	assert.ok(found, `No ${check} in ${text}`);
	return found;
}

function assertKeeps({ remedy, fix }: Finding): void {
	assert.ok(!asksToRemove(remedy), remedy);
	assert.deepEqual(fix?.edits.filter(({ kind }) => kind === 'delete') ?? [], [], remedy);
}

function adviseOnLog(line: string, program: string): string {
	const steps = explainError(line, program)?.steps(installations.kubeadm);
	assert.ok(steps, line);
	return steps.map(({ text }) => text).join(' ');
}

function refusalOf(program: string, flag: string): string {
	return program === 'etcd' ? `flag provided but not defined: -${flag}` : `Error: unknown flag: --${flag}`;
}

describe('Advice about settings', () => {
	it('knows a security setting in each spelling, and no ordinary one', () => {
		const others = ['ETCD_CLIENT_CERT_AUTH', 'authentication.x509.clientCAFile', 'readOnlyPort', 'tlsMinVersion'];
		assert.deepEqual(
			[...pairs.map(([, flag]) => flag), ...others].filter(name => !isSecuritySetting(name)),
			[],
		);
		const ordinary = ['insecure-port', 'network-plugin', 'log-dir', 'cache-size', 'ETCD_DATA_DIR', 'docker-tls-ca'];
		assert.deepEqual(ordinary.filter(isSecuritySetting), []);
	});

	it('is only to rename a flag that has a near match, in files and in logs', () => {
		for (const [program, flag] of [...pairs, ['kube-scheduler', 'leader-elect'], ['etcd', 'snapshot-count']] as const) {
			const finding = findAbout(manifest(program, [`--${flag}x=1`]), /flag-unknown/);
			assert.equal(finding.remedy, `Rename "--${flag}x" to "--${flag}".`);
			assertKeeps(finding);
			const advice = adviseOnLog(refusalOf(program, `${flag}x`), program);
			assert.match(advice, new RegExp(`^Rename "-*${flag}x" to "-*${flag}"\\.$`));
		}
	});

	it('is only to rename a gate, a plugin, a field or a variable that has a near match', () => {
		const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
		const cases: readonly (readonly [string, RegExp, string])[] = [
			[manifest('kube-apiserver', ['--feature-gates=NodeLogQuerry=true']), /gate-invalid/, 'NodeLogQuery'],
			[manifest('etcd', ['--feature-gates=InitialCoruptCheck=true']), /gate-unknown/, 'InitialCorruptCheck'],
			[manifest('kube-apiserver', ['--enable-admission-plugins=NodeRestricton']), /value-invalid/, 'NodeRestriction'],
			[`${kubelet}authorisation: {mode: Webhook}\n`, /unknown-field/, 'authorization'],
			[
				manifest('etcd', []).replace('command:', 'env: [{name: ETCD_CLIENT_CERT_AUT, value: "true"}], command:'),
				/variable-unknown/,
				'ETCD_CLIENT_CERT_AUTH',
			],
		];
		for (const [text, check, meant] of cases) {
			assert.match(findAbout(text, check).remedy, new RegExp(`^Rename "\\w+" to "${meant}"\\.$`));
		}
		assert.equal(
			adviseOnLog('command failed: enable-admission-plugins plugin "NodeRestricton" is unknown', 'kube-apiserver'),
			'Rename "NodeRestricton" to "NodeRestriction".',
		);
		assert.equal(
			adviseOnLog('command failed: unrecognized feature gate: NodeLogQuerry', 'kubelet'),
			'Rename "NodeLogQuerry" to "NodeLogQuery".',
		);
	});

	it('keeps a security flag whose name has no near match, or whose value is refused', () => {
		for (const [program, flag] of pairs) {
			const far = `${flag}-of-some-other-release-or-vendor`;
			assertKeeps(findAbout(manifest(program, [`--${far}=1`]), /flag-unknown/));
			const lines = [refusalOf(program, far), `Error: invalid argument "x" for "--${flag}" flag: not valid`];
			assert.deepEqual(lines.map(line => adviseOnLog(line, program)).filter(asksToRemove), []);
		}
		assert.ok(asksToRemove(adviseOnLog(refusalOf('kubelet', 'network-plugin'), 'kubelet')));
	});

	it('removes no security flag that another version has', () => {
		const versions = { etcd: ['3.4.0-0', '3.7.0-0'], kubernetes: ['v1.24.0', 'v1.37.0'] };
		const found = Object.keys(protective).flatMap(program => {
			const names = program === 'etcd' ? etcdFlagNames : kubernetesFlagNames(program);
			const words = names.filter(isSecuritySetting).map(name => `--${name}=1`);
			return versions[program === 'etcd' ? 'etcd' : 'kubernetes']
				.flatMap(version => findings(manifest(program, words, version)))
				.filter(({ check, fix }) => /flag-(?:unknown|deprecated)/.test(check) && fix?.title !== 'Remove the old name');
		});
		assert.ok(found.length > 5);
		found.forEach(assertKeeps);
	});

	it('renames the former flag for encryption', () => {
		const text = manifest('kube-apiserver', ['--experimental-encryption-provider-config=/etc/e.yaml']);
		assert.equal(afterFix(text, 'flag-unknown'), text.replace('experimental-', ''));
	});

	it('removes no admission plugins from a list that is given twice', () => {
		const text = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: a}
spec:
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer:
        extraArgs:
        - {name: enable-admission-plugins, value: NodeRestriction}
        - {name: enable-admission-plugins, value: AlwaysPullImages}
`;
		assertKeeps(findAbout(text, /flag-twice/));
	});

	it('has no sentence that asks to remove a security setting by its name', () => {
		const wrong = readSourceTexts().texts.flatMap(({ text, place }) => {
			const asked = text
				.replace(/\bDo not [^.:]*/g, '')
				.matchAll(/\b(?:[Rr]emove|[Uu]nset) [`"]?([\w-]+-[\w-]+|[a-z]+[A-Z]\w+|[A-Z]+_\w+)/g);
			return [...asked].filter(([, name = '']) => isSecuritySetting(name)).map(() => `${place}: ${text}`);
		});
		assert.deepEqual(wrong, []);
	});
});
