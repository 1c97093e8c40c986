import assert from 'node:assert/strict';
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parse, stringify } from 'yaml';
import { condaVersions } from '../../../scripts/setup/conda.mjs';
import { until } from '../../support/node-changes.ts';
import { Machines } from '../machines.ts';
import { findQuorum } from '../quorum.ts';
import { bootNodes, installCluster } from './cluster.ts';
import { manifestOf, paths } from './node-files.ts';
import { deployments, describeDeployment, openShop } from './shop.ts';
import { watchCluster } from './watch-cluster.ts';

const programs = ['etcd', 'kube-apiserver', 'kube-controller', 'kube-scheduler', 'kubelet'];
const [auditLog, policy] = ['/var/log/kubernetes/audit.log', '/etc/kubernetes/audit/policy.yaml'];
const quota = String(3 * 2 ** 30);
const newName = 'api.shop.test';

describe('A rollout to three control planes and a worker', function () {
	this.timeout(900_000);
	let machines, cluster, watch, folder, consent, newest;

	const quorum = (args: string) =>
		machines.run(`cd ${folder}; XDG_STATE_HOME=${folder} ${findQuorum()} ${args} 2>&1 || echo "exit $?"`);
	const argsOf = (flags: string, hosts = cluster.hosts) =>
		`apply kubeadm.yaml ${flags} --timeout=20s --ssh-config=${machines.sshConfig} --ssh ${hosts.map(({ name }) => name).join(' ')}`;
	const onAll = (script: string, hosts = cluster.controlPlanes) => Promise.all(hosts.map(host => host.run(script)));
	const readFiles = () =>
		onAll(`cd /etc/kubernetes; ls -A pki manifests; cat manifests/* pki/apiserver.* ${paths.kubeletConfig}`);
	/** For each host, the process of each program. */
	const readPids = async () =>
		(await onAll(programs.map(name => `echo $(pgrep ^${name})`).join('\n'), cluster.hosts)).map(text =>
			Object.fromEntries(text.split('\n').map((pid, index) => [programs[index], pid])),
		);
	const readConfigMap = async (name: string, key: string) =>
		(await cluster.read(`/api/v1/namespaces/kube-system/configmaps/${name}`)).data[key];
	const readConfigMaps = () =>
		Promise.all([readConfigMap('kubeadm-config', 'ClusterConfiguration'), readConfigMap('kubelet-config', 'kubelet')]);
	const addFlags = (section, flags) => {
		section.extraArgs = [
			...(section.extraArgs ?? []),
			...Object.entries(flags).map(([name, value]) => ({ name, value })),
		];
	};

	const createToken = async () => (await cluster.kubectl('-n shop create token backup --duration=1h')).trim();
	const readStatuses = (token: string) =>
		onAll(
			`curl -s -o /dev/null -w '%{http_code}' --cacert /etc/kubernetes/pki/ca.crt -H 'Authorization: Bearer ${token}' --connect-to ::127.0.0.1:6443 https://kubernetes/api`,
		);

	/** Saves the configuration of the cluster, after `edit` has changed it. */
	async function writeFile(edit): Promise<void> {
		const documents = (await readConfigMaps()).map(text => parse(text));
		edit(...documents);
		writeFileSync(join(folder, 'kubeadm.yaml'), documents.map(each => stringify(each)).join('---\n'));
	}

	async function assertInEffect(hosts): Promise<void> {
		for (const host of hosts.filter(each => cluster.controlPlanes.includes(each))) {
			const marker = `marker-${Date.now()}`;
			await cluster.request(`/api/v1/namespaces/default/pods?labelSelector=${marker}`, { at: host });
			await until(host, `grep -q ${marker} ${auditLog}`, 10);
			const metrics = await host.run('curl -fs http://127.0.0.1:2381/metrics | grep ^etcd_server_quota_backend_bytes');
			assert.equal(Number(metrics.split(' ')[1]), Number(quota));
			const ca = '--cacert /etc/kubernetes/pki/ca.crt';
			assert.equal(
				await host.run(`curl -fsS ${ca} --resolve ${newName}:6443:127.0.0.1 https://${newName}:6443/livez`),
				'ok',
			);
		}
		for (const { name } of hosts) {
			assert.equal((await cluster.read(`/api/v1/nodes/${name}`)).status.capacity.pods, '150');
		}
	}

	before(async () => {
		machines = new Machines({ deadlineSeconds: 2400, usesCgroupV1: true });
		const nodes = await bootNodes(machines, 3, { withOlder: true });
		newest = nodes.installed.version;
		const older = 'for each in kubeadm kubelet; do mount --bind /opt/older/$each /usr/bin/$each; done';
		await onAll(older, nodes.hosts);
		// One node has a patch, and so a flag and a limit that the configuration lacks.
		const patch = [
			{ op: 'add', path: '/spec/containers/0/command/-', value: '--event-ttl=2h' },
			{ op: 'add', path: '/spec/containers/0/resources/requests/memory', value: '300Mi' },
		];
		await nodes.hosts[1].run(`cat >${paths.patches}/kube-apiserver+json.json`, JSON.stringify(patch));
		const installed = { ...nodes.installed, version: condaVersions.olderKubernetes };
		cluster = await installCluster({ ...nodes, installed }, { isPlain: true });
		await openShop(cluster);
		await cluster.kubectl('wait -A --for=condition=Available --timeout=120s deployment --all');
		folder = join(machines.dir, 'work');
		mkdirSync(folder);
		const { metadata } = await cluster.read('/api/v1/namespaces/kube-system');
		consent = `--unlock --yes --cluster=${metadata.uid}`;
		watch = watchCluster(cluster);
	});

	after(async () => {
		await watch?.stop();
		await machines?.close();
	});

	it('refuses what cannot be changed this way, and says why', async () => {
		await writeFile(config => {
			config.kubernetesVersion = `v${newest}`;
			config.networking.podSubnet = '10.245.0.0/16';
		});
		const output = await quorum(argsOf(consent));
		assert.match(output, /kubernetesVersion is "v1\.34\.\d+" in the file.*kubeadm upgrade/);
		assert.match(output, /networking\.podSubnet is "10\.245\.0\.0\/16" in the file.*\nexit 2/);

		await writeFile((_config, kubelet) => (kubelet.maxPods = 150));
		assert.match(await quorum(argsOf(consent, cluster.controlPlanes)), /Add worker-1 to --ssh\.\nexit 2/);
	});

	it('shows new warnings first, which --yes does not approve', async () => {
		await writeFile(config =>
			addFlags(config.etcd.local, {
				'listen-client-urls': 'https://0.0.0.0:2379,http://0.0.0.0:2378',
				'unsafe-no-fsync': 'true',
				'auto-compaction-retention': '1',
			}),
		);
		const [first, ...sections] = (await quorum(argsOf('--dry-run'))).split(/^## /m).slice(1);
		assert.match(first, /^Warnings/);
		assert.deepEqual([first.match(/2378 uses plain HTTP/g)?.length, first.match(/Without fsync/g)?.length], [1, 1]);
		assert.match(sections.find(each => each.startsWith('Possible data loss')) ?? '', /auto-compaction-retention/);

		const files = await readFiles();
		assert.match(await quorum(argsOf(consent)), /Without fsync[^]*quorum apply kubeadm\.yaml --unlock .*\nexit 2/);
		assert.deepEqual(await readFiles(), files);

		await writeFile(config => addFlags(config.apiServer, { 'authorization-mode': 'Node' }));
		assert.match(await quorum(argsOf(consent)), /"Node,RBAC".*\nexit 2/);
	});

	it('refuses to leave running pods without room, and gives reservations that fit', async () => {
		const cores = Number((await cluster.read('/api/v1/nodes/worker-1')).status.capacity.cpu);
		const container = { resources: { requests: { cpu: `${cores * 200}m` } } };
		const options = { replicas: 4, container, pod: { nodeName: 'worker-1' } };
		await cluster.request(deployments, { body: describeDeployment('batch', 'busybox sleep 3600', options) });
		await cluster.kubectl('-n shop rollout status --timeout=90s deployment/batch');
		const reserved = () => ({ cpu: `${cores * 250}m` });
		await writeFile((_config, kubelet) =>
			Object.assign(kubelet, { kubeReserved: reserved(), systemReserved: reserved() }),
		);
		const output = await quorum(argsOf(consent));
		assert.equal(output.match(/shop\/batch-/g)?.length, 2, output);

		const [, fitting] = /^( *kubeReserved:[^]*)\nexit 2/m.exec(output) ?? assert.fail(output);
		await writeFile((_config, kubelet) => Object.assign(kubelet, parse(fitting)));
		assert.doesNotMatch(await quorum(argsOf('--dry-run')), /exit \d/);
		await cluster.kubectl('-n shop delete deployment/batch');
	});

	it('refuses another issuer, and rolls out the text that keeps the old one', async () => {
		const token = await createToken();
		await writeFile(config => addFlags(config.apiServer, { 'service-account-issuer': 'https://oidc.shop.test' }));
		const refusal = await quorum(argsOf(consent));
		const [, items] = /^( *- name: [^]*)\nexit 2/m.exec(refusal) ?? assert.fail(refusal);
		await writeFile(config => (config.apiServer.extraArgs = parse(items)));
		const output = await quorum(argsOf(consent));
		assert.doesNotMatch(output, /exit \d/);
		const [, undo] = /To undo, run: quorum (.*) --unlock/.exec(output) ?? assert.fail(output);
		assert.match(await quorum(`${undo} --dry-run`), /^## Warnings\n\n.*service-account-issuer/m);
		assert.equal(output.match(/token from before the change is accepted/g)?.length, 3, output);
		assert.deepEqual(await onAll(`grep -c service-account-issuer ${manifestOf('kube-apiserver')}`), [
			'2\n',
			'2\n',
			'2\n',
		]);
		assert.deepEqual(await readStatuses(token), ['200', '200', '200']);
	});

	it('puts a node back whose API server rejects the old tokens after the restart', async () => {
		const [first] = cluster.hosts;
		const token = await createToken();
		await writeFile(config => addFlags(config.apiServer, { 'max-requests-inflight': '500' }));
		const files = await readFiles();
		// Only the next process reads this key, and no plan can foresee that.
		const pki = 'cd /etc/kubernetes/pki';
		await first.run(
			`${pki}; cp -p sa.pub /root; openssl genrsa | openssl rsa -pubout >sa.pub; touch -r /root/sa.pub sa.pub`,
		);
		const running = quorum(argsOf(consent));
		await until(
			first,
			'pgrep -a ^kube-apiserver | grep -q max-requests && curl -fsk https://127.0.0.1:6443/livez',
			200,
		);
		await first.run(`${pki}; cp -p /root/sa.pub .`);
		const output = await running;
		assert.match(output, /cp-1 rejects the service account tokens[^]*\nexit 1/);
		assert.deepEqual([await readFiles(), await readStatuses(token)], [files, ['200', '200', '200']]);
		const stored = globSync(join(folder, 'quorum', 'plans', '*.*')).map(path => readFileSync(path, 'utf8'));
		assert.doesNotMatch([output, ...stored].join(), /eyJ[\w-]+\.eyJ/);
	});

	it('puts the first node back if its API server stops, and touches no other', async () => {
		await writeFile(config => {
			// Lint cannot know what is in that file.
			addFlags(config.apiServer, { 'audit-policy-file': '/etc/kubernetes/pki/ca.crt', 'audit-log-path': '-' });
			addFlags(config.apiServer, { 'tracing-config-file': '/etc/kubernetes/pki/tracing.yaml' });
			config.apiServer.certSANs = [newName];
		});
		const tracing = { apiVersion: 'apiserver.config.k8s.io/v1beta1', kind: 'TracingConfiguration' };
		writeFileSync(join(folder, 'tracing.yaml'), stringify(tracing));
		const [files, configMaps, pids] = await Promise.all([readFiles(), readConfigMaps(), readPids()]);
		const output = await quorum(argsOf(consent));
		assert.match(
			output,
			/Issue a new certificate on cp-1: done[^]*tracing\.yaml.* on cp-1, and restart kube-apiserver: done/,
		);
		assert.match(output, /kube-apiserver on cp-1 exited after its start\. Its error: .*audit policy/);
		assert.match(output, /The old state was put back\.\nexit 1/);
		assert.deepEqual([await readFiles(), await readConfigMaps()], [files, configMaps]);
		const servers = (await readPids()).map((own, index) => own['kube-apiserver'] === pids[index]['kube-apiserver']);
		assert.deepEqual(servers, [false, true, true, true]);
		assert.equal(await cluster.request('/readyz', { at: cluster.hosts[0] }), 'ok');
	});

	it('offers to put the earlier nodes back if a later one fails', async () => {
		await cluster.hosts[0].run('cd /etc/kubernetes/pki; cp front-proxy-ca.crt only-here.crt');
		await writeFile(config =>
			addFlags(config.controllerManager, { 'requestheader-client-ca-file': '/etc/kubernetes/pki/only-here.crt' }),
		);
		const [files, pids] = await Promise.all([readFiles(), readPids()]);
		const output = await quorum(argsOf(consent));
		assert.match(output, /kube-controller-manager on cp-2 exited/);
		assert.deepEqual(
			(await readFiles()).map((text, index) => text === files[index]),
			[false, true, true],
		);
		// A failed pod would wait for minutes, so the plan restarts the kubelet of cp-2 if it finds the pod down.
		const withoutManager = all =>
			all.map(({ 'kube-controller': _restarted, kubelet, ...others }, index) => ({
				...others,
				...(index !== 1 && { kubelet }),
			}));
		assert.deepEqual(withoutManager(await readPids()), withoutManager(pids));

		const [, undo] = /To put the other nodes back too, run: quorum (.*) --unlock/.exec(output) ?? assert.fail(output);
		assert.doesNotMatch(await quorum(`${undo} ${consent}`), /exit \d/);
		assert.deepEqual(await readFiles(), files);
	});

	it('updates only the ConfigMap if the nodes have the setting, and undoes that', async () => {
		await writeFile(config => (config.apiServer.certSANs = ['kubernetes.default']));
		const [files, configMaps] = await Promise.all([readFiles(), readConfigMaps()]);
		const output = await quorum(argsOf(consent));
		const [, undo] = /To undo, run: quorum (.*) --unlock/.exec(output) ?? assert.fail(output);
		assert.deepEqual(parse((await readConfigMaps())[0]).apiServer.certSANs, ['kubernetes.default']);
		assert.doesNotMatch(await quorum(`${undo} ${consent}`), /exit \d/);
		assert.deepEqual([await readFiles(), await readConfigMaps()], [files, configMaps]);
	});

	it('rolls out an audit log, a quota, a SAN and maxPods, although it is killed in between', async () => {
		await writeFile((config, kubelet) => {
			addFlags(config.apiServer, { 'audit-policy-file': policy, 'audit-log-path': auditLog });
			config.apiServer.extraVolumes = ['/etc/kubernetes/audit', '/var/log/kubernetes'].map((path, index) => ({
				...{ name: `audit-${index}`, hostPath: path, mountPath: path, pathType: 'DirectoryOrCreate' },
			}));
			config.apiServer.certSANs = [newName];
			addFlags(config.etcd.local, { 'quota-backend-bytes': quota });
			kubelet.maxPods = 150;
		});
		const rules = [{ level: 'Metadata', resources: [{ resources: ['pods'] }] }];
		writeFileSync(join(folder, 'policy.yaml'), stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules }));
		const ofNode = 'grep -hE "initial-cluster|advertise|event-ttl|memory: 300Mi" /etc/kubernetes/manifests/*';
		const listNames =
			'openssl x509 -noout -ext subjectAltName -in /etc/kubernetes/pki/apiserver.crt | tail -1 | tr -d " " | tr , "\\n" | sort';
		const [own, names] = await Promise.all([onAll(ofNode), onAll(listNames)]);
		const isLeader = await onAll('curl -fs http://127.0.0.1:2381/metrics | grep ^etcd_server_is_leader');
		const leader = cluster.controlPlanes[isLeader.findIndex(line => line.trim().endsWith('1'))];
		const second = cluster.controlPlanes.filter(host => host !== leader)[1];

		const script = `cd ${folder}; echo $$ >pid; XDG_STATE_HOME=${folder} exec ${findQuorum()} ${argsOf(consent)} >first.log 2>&1`;
		machines.launch('sh', '-c', script);
		await until(
			second,
			`grep -q audit-policy-file ${manifestOf('kube-apiserver')} || grep -E "^Stopped|No changes" ${folder}/first.log`,
			500,
		);
		process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')), 'SIGKILL');
		const first = readFileSync(join(folder, 'first.log'), 'utf8');
		assert.match(first, /left as it is: --event-ttl of kube-apiserver on cp-2/);
		assert.equal([...first.matchAll(/^\d+\. Change \S+etcd\.yaml on (\S+),/gm)].at(-1)?.[1], leader.name, first);
		await setTimeout(1000);

		const resumed = await quorum(argsOf(consent));
		assert.match(resumed, /was interrupted while it rolled out this file/);
		assert.doesNotMatch(resumed, /exit \d/);
		await assertInEffect(cluster.hosts);
		assert.deepEqual(await onAll(ofNode), own);
		assert.deepEqual(
			(await onAll(listNames)).map(text => text.replace(`DNS:${newName}\n`, '')),
			names,
		);
		assert.deepEqual(await onAll('ls /var/lib/quorum/changes/*/timer.* 2>/dev/null || true', cluster.hosts), [
			'',
			'',
			'',
			'',
		]);
	});

	it('changes nothing in a second run', async () => {
		const listJournals = () => globSync(join(folder, 'quorum', 'plans', '*.jsonl'));
		const [files, configMaps, journals] = await Promise.all([readFiles(), readConfigMaps(), listJournals()]);
		assert.match(await quorum(argsOf(consent)), /^Nothing to change/m);
		assert.deepEqual([await readFiles(), await readConfigMaps(), listJournals()], [files, configMaps, journals]);
	});

	it('has lost no acknowledged write, and never had two members down', async () => {
		const { acknowledged, samples } = await watch.stop();
		const { items } = await cluster.read('/api/v1/namespaces/default/configmaps');
		const stored = new Set(items.map(({ metadata }) => metadata.name));
		assert.ok(acknowledged.length > 100, `${acknowledged.length} writes`);
		assert.deepEqual(
			acknowledged.filter(name => !stored.has(name)),
			[],
		);
		assert.deepEqual([...new Set(samples.flat())].sort(), ['cp-1', 'cp-2', 'cp-3']);
		assert.deepEqual(
			samples.filter(down => down.length > 1),
			[],
		);
	});

	it('keeps the settings in an upgrade of kubeadm to the next minor version', async () => {
		const upgraded = [cluster.hosts[0], cluster.hosts[3]];
		const [first, worker] = upgraded;
		await onAll('umount -l /usr/bin/kubeadm /usr/bin/kubelet', upgraded);
		await first.run(`kubeadm upgrade apply v${newest} --yes --force --ignore-preflight-errors=all`);
		await worker.run('kubeadm upgrade node --ignore-preflight-errors=all');
		await onAll('systemctl restart kubelet', upgraded);
		for (const { name } of upgraded) {
			await cluster.kubectl(
				`wait node/${name} --for=jsonpath={.status.nodeInfo.kubeletVersion}=v${newest} --timeout=90s`,
			);
		}
		assert.equal((await cluster.read('/version', { at: first })).gitVersion, `v${newest}`);
		await assertInEffect(upgraded);

		await writeFile(() => undefined);
		assert.match(await quorum(argsOf('--dry-run')), /kubeadm on cp-[23] is v1\.33.*Finish the upgrade first/);
	});
});
