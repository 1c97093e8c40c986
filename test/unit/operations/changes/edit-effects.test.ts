import assert from 'node:assert/strict';
import { judgeEdits } from '../../../../src/operations/changes/effects/edit-effects.ts';
import { describeInstaller } from '../../../../src/operations/changes/effects/next-upgrade.ts';
import { TokensRejected } from '../../../../src/operations/changes/effects/token-settings.ts';
import { findLastingChange } from '../../../../src/operations/changes/lasting-settings.ts';
import { lintEdit } from '../../../../src/operations/changes/lint-edit.ts';
import { demandKubeletAccess } from '../../../../src/operations/run/changes/hosts/kubelet-access.ts';
import { flagValues } from '../../../../src/config/parse/command-line.ts';
import { yamlObjectOf } from '../../../../src/host/etcd-setup.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';

type Rewrite = (text: string) => string;

// The host is recorded, and its edits are modeled. `test/drills/kubeadm/rollout.test.ts` changes real ones.
describe('The effects of an edit', () => {
	const { facts, report } = judgeRecorded('kubeadm-1-009/ssh');
	const recorded = facts.hosts.find(({ name }) => name === 'cp-1');
	const api = 'kube-apiserver';
	const issuer = 'https://kubernetes.default.svc.cluster.local';
	const same: Rewrite = text => text;
	const add =
		(...flags: string[]): Rewrite =>
		text =>
			text.replace(/^ {4}- (?:etcd|kube-[a-z-]+)\n/m, line => line + flags.map(flag => `    - ${flag}\n`).join(''));
	const set =
		(name: string, ...values: string[]): Rewrite =>
		text =>
			add(...values.map(value => `${name}=${value}`))(text.replace(new RegExp(`^ {4}- ${name}=.*\n`, 'gm'), ''));
	const append =
		(lines: string): Rewrite =>
		text =>
			`${text}\n${lines}\n`;

	/** `prepare` rewrites the file before the edit, and `adapt` changes the host. */
	function edit(
		name: string,
		rewrite: Rewrite,
		{ prepare = same, isDown = false, more = {}, adapt = _state => {} } = {},
	) {
		const path = name === 'kubelet' ? '/var/lib/kubelet/config.yaml' : `/etc/kubernetes/manifests/${name}.yaml`;
		const stateWith = (text: string) => {
			const state = structuredClone(recorded.state);
			state.files.find(file => file.path === path).text = text;
			const one = state.components.find(({ component }) => component === name);
			if (name !== 'kubelet') {
				const pod: ReturnType<typeof JSON.parse> = yamlObjectOf(text);
				one.flags = flagValues(name, pod?.spec.containers[0].command.slice(1) ?? []);
				one.process.flags = one.flags;
			}
			adapt(state);
			if (isDown) delete one.process;
			return state;
		};
		const before = prepare(recorded.state.files.find(file => file.path === path).text);
		const texts = { path, before, after: rewrite(before) };
		assert.notEqual(texts.after, before);
		const machine = { ...recorded, state: stateWith(before) };
		const run = { collected: { facts: { ...facts, hosts: [machine], ...more } }, report };
		const host = { machine, edits: [texts], before: machine.state, after: stateWith(texts.after) };
		const linted = lintEdit(texts, machine, run);
		const checks = linted.added.map(({ check }) => check);
		return { ...judgeEdits(host, [linted], run), checks, lasting: findLastingChange(host, run) };
	}

	describe('on security', () => {
		it('has the new warnings of lint', () => {
			const open = set('--listen-client-urls', 'https://0.0.0.0:2379,http://0.0.0.0:2378');
			const { checks, warnings, lowersSecurity } = edit('etcd', text => add('--unsafe-no-fsync=true')(open(text)));
			assert.ok(checks.includes('config/etcd-plain-http') && checks.includes('config/etcd-unsafe-setting'));
			assert.ok(lowersSecurity && warnings.length > checks.length);
		});

		it('tells other warnings from those about security', () => {
			const { checks, warnings, lowersSecurity } = edit('kubelet', append('evictionHard: {memory.available: 50Mi}'));
			assert.deepEqual([checks, warnings.length, lowersSecurity], [['config/eviction-defaults-lost'], 1, false]);
		});

		for (const [name, rewrite, named] of [
			[api, set('--audit-log-path'), '--audit-log-path'],
			[api, set('--audit-log-path', ''), '--audit-log-path'],
			[api, set('--enable-admission-plugins'), '--enable-admission-plugins'],
			[api, set('--enable-admission-plugins', 'AlwaysPullImages'), 'NodeRestriction'],
			[api, add('--disable-admission-plugins=PodSecurity'), 'PodSecurity'],
			[api, set('--authorization-mode', 'RBAC'), 'Node'],
			['etcd', set('--client-cert-auth', 'false'), '--client-cert-auth'],
			['etcd', set('--peer-trusted-ca-file'), '--peer-trusted-ca-file'],
			['kube-scheduler', set('--bind-address'), '--bind-address'],
			['kubelet', append('readOnlyPort: 10255'), 'readOnlyPort'],
		] as const) {
			it(`names ${named} of ${name} if it gets weaker`, () => {
				const { warnings, lowersSecurity } = edit(name, rewrite);
				assert.ok(lowersSecurity && warnings[0].includes(named), warnings.join());
			});
		}

		it('has no warning for a stricter setting, but its undo has', () => {
			for (const rewrite of [
				set('--enable-admission-plugins', 'NodeRestriction,AlwaysPullImages'),
				add('--profiling=false'),
				add('--tls-min-version=VersionTLS13'),
			]) {
				const { warnings, ofUndo } = edit(api, rewrite);
				assert.deepEqual([warnings, ofUndo.warnings.length], [[], 1]);
			}
		});
	});

	describe('that repairs a file', () => {
		const risky = add('--unsafe-no-fsync=true', '--auto-compaction-retention=1');
		const broken: Rewrite = text => risky(text).replace('  containers:', '\tcontainers:');
		const repair: Rewrite = text => text.replace('\t', '  ');

		it('has nothing that the broken file already had', () => {
			for (const isDown of [true, false]) {
				const { warnings, losses } = edit('etcd', repair, { prepare: broken, isDown });
				assert.deepEqual([warnings, losses], [[], []]);
			}
		});

		it('has what the repair adds', () => {
			const { checks } = edit('etcd', text => add('--pre-vote=false')(repair(text)), { prepare: broken, isDown: true });
			assert.deepEqual(checks, ['config/etcd-unsafe-setting']);
		});

		it('has no warning for a corrected name, list item or address', () => {
			for (const [name, right, wrong] of [
				[api, '--allow-privileged', '--allow-privilegd'],
				[api, '--tls-cert-file', '--tls-cert-fiel'],
				[api, 'NodeRestriction', 'NodeRestrction'],
				[api, issuer, 'https://kubernetes.default.svc.example'],
			]) {
				const prepare: Rewrite = text => text.replace(right, wrong);
				assert.deepEqual(edit(name, text => text.replace(wrong, right), { prepare, isDown: true }).warnings, []);
			}
			const prepare = set('--listen-peer-urls', 'http://10.0.0.1:2830');
			assert.deepEqual(edit('etcd', text => text.replace(':2830', ':2380'), { prepare }).warnings, []);
		});
	});

	describe('on data', () => {
		for (const [name, flag, shorter, longer] of [
			['etcd', '--auto-compaction-retention', '30m', '10'],
			[api, '--event-ttl', '5m', '2h'],
			[api, '--etcd-compaction-interval', '2m', '10m'],
			[api, '--audit-log-maxage', '7', '30'],
			['kube-controller-manager', '--terminated-pod-gc-threshold', '10', '0'],
		]) {
			it(`counts a shorter ${flag} as a loss, also in an undo`, () => {
				const shortened = edit(name, set(flag, shorter), { prepare: set(flag, longer) });
				const extended = edit(name, set(flag, longer), { prepare: set(flag, shorter) });
				assert.ok(shortened.losses[0].includes(flag));
				assert.deepEqual([extended.losses, shortened.ofUndo.losses], [[], []]);
				assert.deepEqual(extended.ofUndo.losses, shortened.losses);
			});
		}

		it('counts writes without fsync', () => {
			assert.equal(edit('etcd', add('--unsafe-no-fsync=true')).losses.length, 1);
		});

		it('counts a first retention, a removed longer one, and a higher eviction threshold', () => {
			assert.equal(edit('etcd', set('--auto-compaction-retention', '1')).losses.length, 1);
			assert.equal(edit(api, set('--event-ttl'), { prepare: set('--event-ttl', '24h') }).losses.length, 1);
			assert.equal(
				edit(
					'kubelet',
					append('evictionSoft: {memory.available: 1Gi}\nevictionSoftGracePeriod: {memory.available: 1m}'),
				).losses.length,
				1,
			);
		});
	});

	describe('on tokens', () => {
		const oidc = 'https://oidc.example';
		const key = '/etc/kubernetes/pki/sa.pub';

		for (const [name, value, expected] of [
			['service-account-issuer', oidc, [oidc, issuer]],
			['api-audiences', 'vault', [`vault,${issuer}`]],
			['service-account-key-file', '/etc/kubernetes/pki/new.pub', ['/etc/kubernetes/pki/new.pub', key]],
		] as const) {
			it(`is refused for another --${name}, with values that are not`, () => {
				const working = expected.map(each => ({ name, value: each }));
				assert.throws(() => edit(api, set(`--${name}`, value)), { working });
				for (const values of [expected, expected.toReversed()]) {
					const { lowersSecurity, lasting } = edit(api, set(`--${name}`, ...values));
					assert.deepEqual([lowersSecurity, lasting], [false, undefined]);
				}
			});
		}

		it('is refused if one of two issuers goes, and its undo warns of that', () => {
			const both = set('--service-account-issuer', oidc, issuer);
			for (const kept of [oidc, issuer]) {
				assert.throws(() => edit(api, set('--service-account-issuer', kept), { prepare: both }), TokensRejected);
			}
			assert.match(edit(api, both).ofUndo.warnings.join(), /--service-account-issuer/);
		});

		it("may go back to the issuer of kubeadm's configuration", () => {
			const prepare = set('--service-account-issuer', oidc);
			assert.deepEqual(edit(api, set('--service-account-issuer', issuer), { prepare }).warnings, []);
		});
	});

	describe('on running pods', () => {
		const container = (cpu: string) => ({ resources: { requests: { cpu, memory: '512Mi' } } });
		const pod = (name: string, spec: object = { containers: [container('400m')] }, phase = 'Running') => ({
			metadata: { name, namespace: 'shop', creationTimestamp: `2026-01-0${name.at(-1)}T00:00:00Z` },
			spec: { nodeName: 'cp-1', ...spec },
			status: { phase },
		});
		const node = { metadata: { name: 'cp-1' }, status: { capacity: { cpu: '2', memory: '4Gi', pods: '110' } } };
		const four = ['web-4', 'web-3', 'web-2', 'web-1'].map(name => pod(name));
		const change = (lines: string, pods = [...four, pod('job-5', undefined, 'Succeeded')]) =>
			edit('kubelet', append(lines), { more: { nodes: { objects: [node] }, pods: { objects: pods } } });

		it('is refused with the pods that no longer fit, and with reservations that leave them room', () => {
			const fitting = 'kubeReserved:\n  cpu: 200m\nsystemReserved:\n  cpu: 200m';
			assert.throws(
				() => change(fitting.replaceAll('200m', '500m')),
				({ message }: Error) =>
					message.match(/shop\/[\w-]+/g).join() === 'shop/web-3,shop/web-4' && message.endsWith(fitting),
			);
			assert.deepEqual(change(fitting).losses, []);
		});

		for (const lines of [
			'maxPods: 3',
			'podsPerCore: 1',
			'reservedSystemCPUs: "0"',
			'systemReserved: {memory: 2Gi}',
			'evictionHard: {memory.available: 60%}',
		]) {
			it(`is refused for ${lines}`, () => assert.throws(() => change(lines), /shop\/web-4/));
		}

		it('counts sidecars and overhead', () => {
			const initContainers = [{ ...container('400m'), restartPolicy: 'Always' }];
			const large = pod('web-1', { containers: [container('400m')], initContainers, overhead: { cpu: '400m' } });
			assert.throws(() => change('kubeReserved: {cpu: 900m}', [large]), /shop\/web-1/);
		});

		it('is a possible loss if the pods were not read, and in an undo that lowers a limit', () => {
			assert.equal(edit('kubelet', append('maxPods: 3'), { more: { pods: undefined } }).losses.length, 1);
			assert.equal(change('maxPods: 200').ofUndo.losses.length, 1);
		});
	});

	describe('on the next upgrade', () => {
		const configured = (fields: object) => ({
			kubeadmConfig: { config: { fields: { kubernetesVersion: 'v1.34.3', ...fields }, kubeletFields: {} } },
		});
		const prepare = set('--leader-elect', 'ture');
		const notesOfFix = (more: object) =>
			edit('kube-scheduler', set('--leader-elect', 'true'), { prepare, more }).upgradeNotes.join();

		it("says whether kubeadm's configuration has the mistake too", () => {
			assert.match(notesOfFix(configured({ 'scheduler.extraArgs.leader-elect': 'ture' })), /--leader-elect/);
			assert.equal(notesOfFix(configured({})), '');
			assert.match(notesOfFix({ kubeadmConfig: undefined }), /kubeadm-config/);
		});

		describe('with an installer', () => {
			const kubespray = state => {
				state.files.push({ path: '/etc/kubernetes/kubelet.env', use: 'kubelet-flags', text: '' });
				state.certificateFolders = ['/etc/kubernetes/ssl'];
			};
			const notesOf = (name: string, rewrite: Rewrite, options: object) =>
				edit(name, rewrite, { more: configured({}), ...options }).upgradeNotes.join();

			it('names the variable of Kubespray, and not the ConfigMap', () => {
				for (const [name, flag, variable] of [
					[api, '--audit-log-maxage=9', 'kubernetes_audit.*audit_log_maxage'],
					[api, '--max-requests-inflight=900', 'kube_kubeadm_apiserver_extra_args'],
					['etcd', '--quota-backend-bytes=4294967296', 'etcd_quota_backend_bytes'],
				]) {
					const notes = notesOf(name, add(flag), { adapt: kubespray });
					assert.match(notes, new RegExp(`manifests/${name}\\.yaml.*${variable}`));
					assert.doesNotMatch(notes, /kubeadm-config/);
				}
			});

			it('does not take one of its paths for Kubespray', () => {
				const adapt = state => (state.certificateFolders = ['/etc/kubernetes/ssl']);
				assert.match(notesOf(api, add('--v=3'), { adapt }), /^(?!.*Kubespray).*kubeadm-config/);
			});

			it('takes a host with only etcd for one of Kubespray only beside such a node', () => {
				const host = { state: { distribution: 'etcd', components: [], files: [{ path: '/etc/etcd.env' }] } };
				const node = structuredClone(recorded);
				const changed = [{ component: 'etcd', path: '/etc/etcd.env', keys: ['--max-txn-ops'] }];
				assert.equal(describeInstaller(changed, host, { hosts: [host, node] }), undefined);
				kubespray(node.state);
				assert.match(describeInstaller(changed, host, { hosts: [host, node] }).join(), /etcd_extra_vars/);
			});

			it('names the object of Cluster API, or its kind while the API server is down', () => {
				const own = {
					machine: 'm',
					'owner-kind': 'KubeadmControlPlane',
					'owner-name': 'cp',
					'cluster-namespace': 'shop',
				};
				const annotations = Object.fromEntries(
					Object.entries(own).map(([key, value]) => [`cluster.x-k8s.io/${key}`, value]),
				);
				const nodes = { objects: [{ metadata: { name: 'cp-1', annotations } }] };
				assert.match(notesOf(api, add('--v=3'), { more: { nodes } }), /KubeadmControlPlane shop\/cp/);
				const adapt = state => (state.isOfClusterApi = true);
				assert.match(notesOf(api, add('--v=3'), { adapt, more: { nodes: undefined } }), /KubeadmControlPlane/);
			});
		});

		it('names a setting that only the node has', () => {
			assert.match(edit('kubelet', append('maxPods: 200'), { more: configured({}) }).upgradeNotes.join(), /maxPods/);
		});
	});
});

// The shell is a double: the lab has no kubeadm of these releases.
describe("A new certificate for the API server's requests to kubelets", () => {
	const binding = {
		roleRef: { name: 'system:kubelet-api-admin' },
		subjects: [{ name: 'kube-apiserver-kubelet-client' }],
	};
	const plan = (kubeadm: string, version: string, objects?: object[]) =>
		demandKubeletAccess(
			{ shell: { name: 'cp-1', run: async () => ({ code: 0, stdout: `${kubeadm}\n`, stderr: '' }) } },
			[
				{
					kind: 'remake-credentials',
					host: 'cp-1',
					phase: ['certs', 'apiserver-kubelet-client'],
					settings: { version },
				},
			],
			{ collected: { facts: objects ? { clusterRoleBindings: { objects } } : {} } },
		);

	it('is refused if kubeadm leaves out the group, and no binding replaces it', async () => {
		await assert.rejects(plan('v1.34.8', 'v1.34.3', []), /kubectl create clusterrolebinding/);
		await assert.rejects(plan('v1.34.8', 'v1.34.8', []), /kubectl create clusterrolebinding/);
		await assert.rejects(plan('v1.34.8', 'v1.34.3'), /kubeadm v1\.34\.3/);
	});

	it('is allowed with the group, with the binding, or in a cluster of such a release', async () => {
		await assert.doesNotReject(plan('v1.34.7', 'v1.34.3', []));
		await assert.doesNotReject(plan('v1.34.8', 'v1.34.3', [binding]));
		await assert.doesNotReject(plan('v1.34.9', 'v1.34.8'));
	});
});
