import assert from 'node:assert/strict';
import { guardedEdits } from '../../../src/config/lint/fix-guard.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { afterFix } from './after-fix.ts';
import { findings, fixturesOf, lintText } from './lint-of.ts';

const fixtures = [...fixturesOf('config')];

/** Each fifth word of the valid files with two letters swapped: names, flags and values. */
const mistyped = [...fixturesOf('config-silent'), ...fixturesOf('kubeadm-valid')].flatMap(([name, text]) =>
	[...text.matchAll(/[A-Za-z]{6,}/g)]
		.filter((_word, index) => index % 5 === 0)
		.map(({ 0: word, index }) => [
			`${name}: ${word}`,
			text.slice(0, index + 2) + word[3] + word[2] + text.slice(index + 4),
		]),
);

describe('a finding', function () {
	this.timeout(240_000);

	it('that asks "Did you mean" has a quick fix that can be written', () => {
		const asking = [...fixtures, ...mistyped].flatMap(([name, text]) => {
			const { report, set } = lintText(text);
			return findingsOf(report)
				.filter(({ message }) => message.includes('Did you mean'))
				.map(({ fix, message }) => ({
					name: `${name}: ${message}`,
					isFixed: fix !== undefined && 'edits' in (guardedEdits(fix, set.files[0], { targets: {} }) ?? {}),
				}));
		});
		assert.ok(asking.length > 100, `${asking.length} findings ask`);
		assert.deepEqual(
			asking.filter(({ isFixed }) => !isFixed).map(({ name }) => name),
			[],
		);
	});

	it('whose quick fix corrects a value also gives that value in its text', () => {
		// The fix is one of several choices that the remedy explains.
		const choices = ['config/kubernetes-version-invalid'];
		const silent = fixtures
			.flatMap(([, text]) => findings(text))
			.filter(({ check, fix, message, remedy }) => {
				const value = /^(?:Use|Rename to) "([^",]*)"/.exec(fix?.title ?? '')?.[1];
				return value !== undefined && !choices.includes(check) && !`${message} ${remedy}`.includes(value);
			});
		assert.deepEqual(
			silent.map(({ check, fix }) => `${check}: ${fix?.title}`),
			[],
		);
	});
});

const cluster = (rest: string): string =>
	`apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.0\n${rest}`;
const kubelet = (rest: string): string =>
	`apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${rest}`;
const argument = (name: string, value: string): string =>
	cluster(`apiServer:\n  extraArgs:\n    - name: ${name}\n      value: "${value}"\n`);

describe('a quick fix', () => {
	const images = 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\n  sandbox_image = "registry.k8s.io/pause:3.10"\n';
	const nested = cluster('etcd:\n  local:\n    dataDir: /srv/etcd\n    serverCertSANs:\n      - a.example.org\n');
	for (const [what, check, before, after] of [
		['replaces a tab', 'yaml-invalid', nested.replace('    dataDir', '\tdataDir'), nested],
		['replaces a tab below a sibling', 'yaml-invalid', nested.replace('    server', '\tserver'), nested],
		['replaces the tabs of all lines', 'yaml-invalid', nested.replaceAll('  ', '\t'), nested],
		['adds the space after a colon', 'yaml-invalid', cluster('clusterName:prod\n'), cluster('clusterName: prod\n')],
		[
			'adds that space in the only line of a section',
			'wrong-type',
			cluster('networking:\n  dnsDomain:k8s.local\n'),
			cluster('networking:\n  dnsDomain: k8s.local\n'),
		],
		[
			'merges a section that is there twice',
			'duplicate-key',
			cluster('networking:\n  dnsDomain: k8s.local\nclusterName: a\nnetworking:\n  podSubnet: 10.244.0.0/16\n'),
			cluster('clusterName: a\nnetworking:\n  podSubnet: 10.244.0.0/16\n  dnsDomain: k8s.local\n'),
		],
		[
			'merges the lists in such sections',
			'duplicate-key',
			cluster('apiServer:\n  certSANs:\n    - a\n    - b\napiServer:\n  certSANs:\n    - b\n'),
			cluster('apiServer:\n  certSANs:\n    - b\n    - a\n'),
		],
		[
			'does not choose between the values of such sections',
			'duplicate-key',
			cluster('networking:\n  dnsDomain: a.local\nnetworking:\n  dnsDomain: b.local\n'),
			undefined,
		],
		['corrects a field', 'flag-value-invalid', kubelet('cgroupDriver: Systemd\n'), kubelet('cgroupDriver: systemd\n')],
		[
			'renames an eviction signal',
			'flag-value-invalid',
			kubelet('evictionHard:\n  memory.availble: 1Gi\n'),
			kubelet('evictionHard:\n  memory.available: 1Gi\n'),
		],
		['corrects a switch', 'flag-value-invalid', argument('profiling', 'no'), argument('profiling', 'false')],
		[
			'renames a feature gate',
			'component-gate-invalid',
			argument('feature-gates', 'AllBeta=true,AllAlhpa=false'),
			argument('feature-gates', 'AllBeta=true,AllAlpha=false'),
		],
		['renames a key of containerd', 'containerd-key-unknown', images.replace('_image', '_imgae'), images],
	]) {
		it(what, () => assert.equal(afterFix(before, check), after));
	}
});
