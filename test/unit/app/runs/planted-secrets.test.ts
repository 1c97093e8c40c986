import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { judgeAsked } from '../../../../src/app/judge.ts';
import { keepStateOf } from '../../../../src/app/states/keep-state.ts';
import { listStates, readGroups } from '../../../../src/app/states/state-store.ts';
import { withoutSecretsIn } from '../../../../src/base/secrets.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { eventOf } from '../../../../src/kubernetes/events/events.ts';
import { historyOfLines, lineOfEvent } from '../../../../src/kubernetes/events/history.ts';
import { atOnce } from '../../../../src/base/at-once.ts';
import { flagValues } from '../../../../src/config/parse/command-line.ts';
import { logTailsOf } from '../../../../src/saved/node/log-tails.ts';
import inspectFiles from '../../../../src/mcp/tools/inspect-files.ts';
import { decodeValue } from '../../../../src/storage/format/decoded-value.ts';
import { shownValue, wholeValue } from '../../../../src/storage/inspect/shown-value.ts';
import { readNodeRecordings } from '../../../cluster/node-recordings.ts';
import { readRecording } from '../../../support/recordings.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { slips } from '../../../support/yaml-slips.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

// In these texts, § is a secret, ¤ a name in lower case and ¥ one in capitals. Each is random.
const pod = (name, program) => `# §
apiVersion: v1
kind: Pod
metadata:
  name: ${name} # §
  annotations: { ¤: §, name: "§" }
  labels:
    ¤: '§'
spec:
  ¤: §
  containers:
  - name: ${name}
    command:
    - ${program}
    - --¤=§
    - --¤
    - §
    - -p§
    - --¤ §
    - ¤ §: §
    args:
    - | # §
      mc alias set a https://b ¤ § # §
      etcd --debug; ¤ --name §
      cat <<END
      §
      END
    - "curl -H \\"¤: §\\" -d '§ §'
      §"
    env:
    - value: §
      name: ¥
    - { name: ¤, value: "10.0.0.1:65000:§:false" }
    - name: ETCD_¥
      value: >-
        §
        §
    - name: ¥
      value: !§ &§ §
    livenessProbe:
      exec: { command: [redis-cli, -a, §] }
      httpGet:
        path: /§?¤=§
        httpHeaders: [{ name: ¤, value: § }]
  volumes:
  - name: a
    flexVolume: { options: { name: §, ¤: {§} } }
`;
const files = [
	['manifest', pod('backup', 'sh')],
	['manifest', pod('etcd', 'etcd')],
	['manifest', '{"kind":"Pod","spec":{"containers":[{"args":["§"],"env":[{"value":"§","name":"¥"}]}]}}'],
	['manifest', '§ §\n§'],
	['manifest', `${'['.repeat(600)} §`],
	[
		'kubelet-config',
		'kind: KubeletConfiguration\nstaticPodURL: https://a/§\nstaticPodURLHeader:\n  ¤:\n  - Basic §\n¤: [§]\nlogging:\n  ¤: §\n',
	],
	[
		'kubelet-flags',
		'# §\nKUBELET_EXTRA_ARGS="--¤=§ --manifest-url-header=¤:§ \\\n --¤ §" # §\n¥="§\n§==\n§"\n§\n¤=§\n',
	],
	['etcd-config', "ETCD_NAME=a\nETCD_¥=§\nexport ¥='§ §'\nETCD_INITIAL_CLUSTER_TOKEN=§\nDAEMON_ARGS=--¤=§\n"],
	['etcd-config', 'name: a\n¤: §\ndiscovery: https://a/§\nclient-transport-security:\n  ¤: §\n'],
	[
		'distribution-config',
		'token: §\n¤: §\nvpn-auth: ¤=§\ndatastore-endpoint: §\netcd-extra-env: [¥=§]\nkubelet-arg:\n- ¤=§\n- §\nserver: https://a/?¤=§\n',
	],
	[
		'runtime-config',
		`version = 2 # §\n¤ = '§'\n[plugins."io.containerd.grpc.v1.cri".registry.headers]\n¤ = ["§", """\n§"""]
[plugins."io.containerd.grpc.v1.cri".registry.configs."https://a:§@b".auth]\nusername = "§"\n[¤]\na = { ¤ = "§" }\n`,
	],
	[
		'unit',
		`[Unit]\nDescription=§\n; §\n[Service]\nEnvironment=¥=§ "¤=§ §" '¥=§'\nExecStartPre=/bin/vault login hvs.§
ExecStartPre=-/bin/sh -c 'curl -H "¤: §" --name § | ¤ §'\nSetCredential=¤:§
ExecStart=/usr/local/bin/k3s server \\\n\t'-t' \\\n# §\n\t'§' --¤=§ --etcd-arg ¤=§ --¤="§ §"\n  --¤ §\n`,
	],
];
const messages = [
	'Liveness probe failed: command "redis-cli -a § ping" timed out',
	'Readiness probe failed: command timed out: "sh -c mysqladmin ping -uroot -p§ \\"a\\" §" timed out after 1s',
	'Liveness probe failed: + ¤ §',
	'Liveness probe failed: ++ timeout 5 ¤ §',
	'Startup probe failed: starting\n+ ¥=§\n+ ¤ -a §',
	'Liveness probe failed: /bin/sh: 1: ¤ -a §: not found',
	'Liveness probe failed: bash: line 1:    12 Killed      ¤ -a § ping',
	'variable Name:¥,Value:§',
	'config Envs:[]*KeyValue{&KeyValue{Key:¥,Value:§,},}',
	'process Env:[¥=§ ¥=§]',
	'Liveness probe failed: mysqladmin ping -uroot -p§',
	"Exec lifecycle hook ([/bin/sh -c ¤ §]) for Container \"a\" failed - error: command '/bin/sh -c ¤ 'a' §' exited with 1: ",
	'exec: "¤ §": stat ¤ §: no such file or directory',
	'ExecSync for "a" with command [¤ §] and timeout 1 (s)',
	'Get "https://a.example/b?¤=§&§&timeout=5s": dial tcp 10.0.0.1:443: i/o timeout',
	'container &Container{Name:a,Command:[sh -c [ -f a ] && ¤ §],Args:[§],Env:[]EnvVar{EnvVar{Name:¥,Value:§,§,ValueFrom:nil,},},} start failed',
	'failed: {"args":["§","a]","§"],"env":[{"name":"¥","value":"§"}]}',
];
const logLines = [
	...messages.map(message => `"Failed" err=${JSON.stringify(message)}`),
	...messages,
	'"ExecSync cmd from runtime service failed" err="timeout" cmd=["redis-cli","-a","§","ping"]',
	'"Probe errored" execCommand=[¤ §]',
	'"Probe failed" probeType="Liveness" output="+ ¤ -a §"',
	'"Exec failed" args="[¤ -a §]" env=["¥=§","¥=§"]',
	'sudo: bob : USER=root ; COMMAND=/usr/bin/¤ alias set §',
	'(root) CMD (¤ § backup)',
	'Process: 12 ExecStartPre=/bin/¤ login § (code=exited, status=1/FAILURE)',
].map((text, index) => `E0102 03:04:05.${String(index).padStart(6, '0')}     100 prober.go:${index}] ${text}`);

const letters = (pattern: RegExp, seed: number) =>
	fc.sample(fc.noBias(fc.stringMatching(pattern)), { seed, numRuns: 997 });
const [secrets, names] = [await letters(/^[a-zA-Z0-9]{6}$/, 1), await letters(/^[b-df-hj-np-tv-z]{7}$/, 2)];

describe('Secrets with unknown names', function () {
	this.timeout(60_000);
	let count = 0;
	const plant = (text: string): string =>
		text.replace(/[§¤¥]/g, sign => {
			const [secret, name] = [secrets[++count % 997], names[count % 997]];
			return sign === '§' ? `${secret}zq9${secret}` : sign === '¤' ? name : name.toUpperCase();
		});
	const assertClean = (text: string) => assert.deepEqual(text.match(/.{0,60}zq9.{0,20}/g) ?? [], []);
	const eventWith = (message, index) => ({
		apiVersion: 'v1',
		kind: 'Event',
		metadata: { name: `e${index}`, uid: `e${index}`, creationTimestamp: '2026-01-01T00:00:00Z' },
		type: 'Warning',
		reason: 'Unhealthy',
		message: plant(message),
	});
	let folder;
	before(() => (folder = makeTempDir('planted')));
	after(() => removeTempDir(folder));

	/** The facts reach the state as in a live run, and not through the reader of recordings. */
	async function keepAndRead({ facts, gaps, takenAt }): Promise<string> {
		const { signal } = new AbortController();
		const options = { settings: defaultSettings, only: [], states: { usesKept: true } };
		const run = await judgeAsked({ facts, gaps }, [], { name: '' }, options, takenAt, signal);
		await keepStateOf(run, signal);
		const stored = await listStates(run.state.summary.identity, assert.fail);
		return JSON.stringify([stored, await readGroups(stored[0], signal)]);
	}

	it('reach no recording and no kept state from the files, processes, logs and events of a host', async () => {
		const recording = JSON.parse(readNodeRecordings().healthy);
		const { state } = recording.facts.hosts[0];
		// Each file also with a typing mistake in each line.
		const mistakes = Object.values(slips);
		const variants = files.flatMap(([use, text]) => {
			const lines = text.split('\n');
			const mistyped = lines.flatMap((line, at) =>
				[`${line} "`, mistakes[at % mistakes.length](line)].map(each => lines.with(at, each)),
			);
			return [lines, ...mistyped].map(each => ({ use, text: plant(each.join('\n')) }));
		});
		state.files.push(...variants.map((file, index) => ({ ...file, path: `/etc/planted/${index}`, modifiedAt: 0 })));
		for (const one of state.components) {
			const flags = flagValues(one.component, plant('--¤=§ --¤-¤ § -p§').split(' '));
			Object.assign(one.flags, flags);
			Object.assign(one.process.flags, flags);
			one.log?.lines.push(...logLines.map(plant));
		}
		recording.facts.kubeEvents = { ...recording.facts.pods, objects: messages.map(eventWith) };
		writeFileSync(join(folder, 'in.json'), JSON.stringify(recording));
		const { stderr } = await runInProcess(['diagnose', '--replay', 'in.json', '--record', 'out.json'], folder);
		assert.doesNotMatch(stderr, /quorum:/);
		const text = readFileSync(join(folder, 'out.json'), 'utf8');
		const linesOf = ({ facts }) => facts.hosts[0].state.files.map(file => file.text.split('\n').length);
		assert.deepEqual(linesOf(JSON.parse(text)), linesOf(recording));
		assertClean(text);
		const kept = await keepAndRead(recording);
		assert.ok(kept.includes('/etc/planted/0'));
		assertClean(kept);
	});

	it('reach no kept state from objects', async () => {
		const recording = JSON.parse(readRecording('servers/dns-service-before'));
		const { deployments, services, configMaps, nodes, pods } = recording.facts;
		const ofEtcd = pods.objects.find(({ metadata }) => metadata.name.startsWith('etcd-'));
		const container = {
			name: 'backup',
			command: ['sh', '-c', 'mc alias set a https://b ¤ §'],
			args: ['--¤=§', '§'],
			env: [{ name: '¥', value: '§' }],
			livenessProbe: { httpGet: { path: '/a?¤=§', port: 80, httpHeaders: [{ name: '¤', value: '§' }] } },
		};
		const spec = { containers: [container], volumes: [{ name: 'a', flexVolume: { options: { '¤': '§' } } }] };
		Object.assign(deployments.objects[0].spec, JSON.parse(plant(JSON.stringify({ template: { spec } }))));
		ofEtcd.spec.containers[0].command.push(...plant('--¤=§ --initial-cluster-token=§').split(' '));
		for (const { metadata } of [deployments, services, nodes].flatMap(({ objects }) => objects)) {
			metadata.annotations = { [plant('¤')]: plant('§') };
		}
		for (const { data = {} } of configMaps.objects) {
			Object.keys(data).forEach(key => (data[key] += plant('\n# §\n¤: §\n')));
			data[plant('¤')] = plant('§');
		}
		const kept = await keepAndRead(recording);
		assert.ok(kept.includes('"name":"backup"'));
		assertClean(kept);
	});

	it('reach neither events nor their history', () => {
		const events = messages.map(eventWith).map(eventOf);
		assertClean(JSON.stringify(events));
		assert.equal(events[0].message, 'Liveness probe failed: command "redis-cli (removed)" timed out');
		const stored = events.map((event, index) =>
			lineOfEvent({ ...event, message: plant(messages[index]), reported: 1 }),
		);
		const history = atOnce(historyOfLines(stored.join('')));
		assert.equal(history.events.length, messages.length);
		assertClean(JSON.stringify(history));
	});

	it('reach neither collect, inspect nor an assistant from a log', async () => {
		const path = join(folder, 'kubelet.log');
		const host = { settings: defaultSettings, signal: new AbortController().signal, version: '1' };
		for (const line of logLines) {
			const text = `${plant(line)}\n`.repeat(3);
			writeFileSync(path, text);
			assertClean(JSON.stringify(await logTailsOf([path], host.signal)));
			for (const format of ['text', 'json']) {
				const { stdout } = await runInProcess(['inspect', path, '--format', format], folder);
				assert.notEqual(stdout, '');
				assertClean(stdout);
			}
			assertClean(
				JSON.stringify([await inspectFiles.run({ paths: [path] }, host), await inspectFiles.run({ text }, host)]),
			);
		}
	});

	it('leave what a diagnosis needs, and are removed only once', () => {
		for (const text of [
			'Get "https://10.0.0.1:6443/api/v1/nodes?limit=500&resourceVersion=0": EOF',
			'{"msg":"unknown command","error":"a b"}',
			'/health?exclude=NOSPACE&serializable=true',
			'"args":["etcd","--data-dir=/var/lib/etcd"]',
			'exec: "kube-apiservre": executable file not found in $PATH',
			'Liveness probe failed: HTTP probe failed with statuscode: 500',
			'Process: 12 ExecStart=/usr/bin/kubelet --v=2 (code=exited, status=1/FAILURE)',
			'/bin/sh: 1: curl: not found',
			...[...messages, ...logLines].map(each => withoutSecretsIn(plant(each))),
		]) {
			assert.equal(withoutSecretsIn(text), text);
		}
	});
});

describe('A secret in the value of an ordinary key', () => {
	const key = Buffer.from('/app/config');

	it('is hidden unless it is revealed', () => {
		for (const text of [
			'{"user":"app","password":"hunter2"}',
			'{"user":"app","db":{"credentials":{"a":"hunter2"}}}',
			'{"user":"app","env":[{"value":"hunter2","name":"API_TOKEN"}]}',
			'{"url":"postgres://a:hunter2@app/b"}',
			'user: app\npassword: hunter2\n',
		]) {
			const value = Buffer.from(text);
			for (const show of [decodeValue, shownValue, wholeValue]) {
				assert.match(JSON.stringify(show(key, value)), /^(?!.*hunter2).*app/);
				assert.match(JSON.stringify(show(key, value, true)), /hunter2/);
			}
		}
	});

	it('leaves other values as they are', () => {
		const { text, isHidden } = decodeValue(key, Buffer.from('{"id":12345678901234567890,"token":false}'));
		assert.deepEqual([text, isHidden], ['{"id":12345678901234567890,"token":false}', false]);
	});
});
