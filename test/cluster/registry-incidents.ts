import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { brotliCompressSync } from 'node:zlib';
import { run } from '../../scripts/setup/exec.mjs';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import type { KubeObject } from '../../src/model/kubernetes.ts';
import { cluster } from '../support/kubeadm-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { labScript, onNode } from './lab-node.ts';
import { startRegistries, type LabRegistries } from './lab-registries.ts';
import {
	address,
	assertNamesEachFault,
	causeOfFault,
	login,
	namespace,
	ports,
	pullCausesIn,
	registryFaults,
	registryRecording,
	sandboxFault,
	unknownName,
	type FaultName,
	type PullCause,
	type PullReport,
	type RegistryFault,
} from './registry-faults.ts';

/** The administrator's kubeconfig has the same path on cp3, where the printed commands run. */
function kubectl(args: readonly string[], input?: string): Promise<string> {
	const flags = [`--kubeconfig=${cluster.kubeconfig}`, `--namespace=${namespace}`];
	return run(labScript, ['on', 'cp3', 'kubectl', ...flags, ...args], { input });
}

const create = (items: readonly object[]) =>
	kubectl(['create', '--filename=-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));

const copyToNode = (from: string, to: string) =>
	run(labScript, ['on', 'cp3', 'sh', '-c', 'umask 077 && mkdir -p "${0%/*}" && cat >"$0"', to], {
		input: readFileSync(from, 'utf8'),
	});

const goodImage = `${address}:${ports.open}/app:1`;

function objectsOf(name: string, { image, secret, isInit }: Omit<RegistryFault, 'because'>): object[] {
	const [metadata, labels] = [{ name }, { app: name }];
	const imagePullPolicy = name === 'never' ? 'Never' : 'Always';
	const spec = {
		nodeName: 'cp3',
		terminationGracePeriodSeconds: 0,
		automountServiceAccountToken: false,
		imagePullSecrets: secret === undefined ? [] : [{ name: secret }],
		initContainers: isInit ? [{ name: 'prepare', image, imagePullPolicy, command: ['/busybox', 'true'] }] : [],
		containers: [{ name: 'main', image: isInit ? goodImage : image, imagePullPolicy }],
	};
	const template = { metadata: { labels }, spec };
	return [
		{
			apiVersion: 'apps/v1',
			kind: 'Deployment',
			metadata,
			spec: { progressDeadlineSeconds: 5, selector: { matchLabels: labels }, template },
		},
		{ apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
	];
}

function pullSecret(name: string, port: number, password: string): object {
	const auths = { [`${address}:${port}`]: { username: login.user, password } };
	const stringData = { '.dockerconfigjson': JSON.stringify({ auths }) };
	return { apiVersion: 'v1', kind: 'Secret', type: 'kubernetes.io/dockerconfigjson', metadata: { name }, stringData };
}

/** Diagnoses until `expect` passes. Returns the report and the recording. */
async function diagnoseUntil(expect: (report: PullReport) => void): Promise<[PullReport, string]> {
	const file = join(makeTempDir('registries'), 'recording.json');
	for (const end = Date.now() + 150_000; ; await sleep(3000)) {
		const { stdout } = await cluster.diagnose('--kubeconfig', cluster.kubeconfig, '--window', '1s', '--record', file);
		const report: PullReport = JSON.parse(stdout);
		try {
			expect(report);
			return [report, readFileSync(file, 'utf8')];
		} catch (error) {
			if (Date.now() > end) throw error;
		}
	}
}

/** Keeps the nodes and the objects of the namespace. */
function save(name: Parameters<typeof registryRecording>[0], recording: string): void {
	const parsed = JSON.parse(recording);
	const facts = Object.entries<{ objects?: KubeObject[] }>(parsed.facts).flatMap(([fact, value]): unknown[][] => {
		const objects = value.objects?.filter(({ kind, metadata }) => kind === 'Node' || metadata.namespace === namespace);
		if (objects) return [[fact, { ...value, objects }]];
		return /metrics|logs/i.test(fact) ? [] : [[fact, value]];
	});
	const small = JSON.stringify({ ...parsed, facts: Object.fromEntries(facts) });
	writeFileSync(registryRecording(name), brotliCompressSync(small));
}

/** Runs the printed commands, with the values that the steps ask for. */
async function runCommands({ steps }: PullCause): Promise<void> {
	const values = {
		IMAGE: goodImage,
		CA_FILE: '/root/other-ca.crt',
		REGISTRY_USER: login.user,
		REGISTRY_PASSWORD: login.password,
	};
	const variables = Object.entries(values).map(([name, value]) => `${name}=${shellCommand([value])}`);
	for (const { commands = [], host = 'cp3' } of steps) {
		assert.equal(host, 'cp3');
		for (const command of commands) {
			await onNode('cp3', `${variables.join(' ')}\n${command}\nwithin 30 'ctr version'`);
		}
	}
}

/** What a person does for a step without a command, and the words that ask for it. */
function workByHand(registries: LabRegistries): Partial<Record<FaultName, readonly [RegExp, () => unknown]>> {
	const policy = '{"spec":{"template":{"spec":{"containers":[{"name":"main","imagePullPolicy":"IfNotPresent"}]}}}}';
	const rightLogin = JSON.stringify(pullSecret('wrong', ports.private, login.password));
	return {
		expired: [/Renew the certificate/, () => registries.repair(ports.expired)],
		'wrong-name': [/a certificate with that name/, () => registries.repair(ports.wrongName)],
		http: [/Enable TLS on the registry/, () => registries.repair(ports.http)],
		refused: [/start the registry/, () => registries.repair(ports.refused)],
		silent: [/Check that the registry runs/, () => registries.endFault('silent')],
		dns: [/DNS servers of the node/, () => onNode('cp3', `echo ${address} ${unknownName} >>/etc/hosts`)],
		'wrong-login': [/put a valid login into the Secret/, () => kubectl(['replace', '--filename=-'], rightLogin)],
		robot: [/Renew the account.*robot account may be expired/, () => registries.endFault('robot')],
		vulnerable: [/Check the scan result/, () => registries.endFault('vulnerable')],
		busy: [/^Wait, /, () => registries.endFault('busy')],
		down: [/Check the log of the registry/, () => registries.endFault('down')],
		odd: [/Read the end of the message/, () => registries.endFault('odd')],
		never: [/set imagePullPolicy to IfNotPresent/, () => kubectl(['patch', 'deployment/never', `--patch=${policy}`])],
	};
}

async function assertRecovers(): Promise<void> {
	await kubectl(['wait', 'deployments', '--all', '--for=condition=Available', '--timeout=330s']);
	await diagnoseUntil(report => assert.deepEqual(pullCausesIn(report), []));
}

/** The tests, for a cluster that runs. They change only cp3 and their namespace. */
export function registryIncidents(): void {
	let registries: LabRegistries;
	const nodeFiles = '/etc/hosts /etc/resolv.conf /etc/containerd/config.toml';

	before(async () => {
		registries = await startRegistries();
		await registries.start();
		for (const name of ['app', 'never', 'robot/app', 'vulnerable/app', 'busy/app', 'down/app', 'odd/app']) {
			registries.push(name, '1');
		}
		registries.push('app', 's390x', 's390x');
		await onNode('cp3', `tar -cPf /root/before-registries.tar ${nodeFiles}`);
		await copyToNode(cluster.kubeconfig, cluster.kubeconfig);
		await copyToNode(registries.ca, '/etc/ssl/certs/lab-registries.pem');
		await copyToNode(registries.otherCa, '/root/other-ca.crt');
		await onNode('cp3', `echo nameserver ${address} >/etc/resolv.conf; restart_containerd`);
		await kubectl(['create', 'namespace', namespace]);
	});

	afterEach(() => kubectl(['delete', 'deployments,services', '--all']));

	after(async () => {
		await registries.stop();
		await onNode(
			'cp3',
			`tar -xPf /root/before-registries.tar
			rm -f /root/{before-registries.tar,other-ca.crt} /etc/ssl/certs/{lab-registries,${address}-*}.pem
			restart_containerd
			k delete namespace ${namespace} --wait=false
			rm ${cluster.kubeconfig}
			ctr -n k8s.io images ls -q | grep -E '^(${address}|${unknownName})' | xargs -r ctr -n k8s.io images rm`,
		);
	});

	it('each have their own cause, whose action starts the pods', async () => {
		await create([
			pullSecret('wrong', ports.private, 'former-password'),
			pullSecret('robot', ports.harbor, login.password),
			...Object.entries(registryFaults).flatMap(([name, fault]) => objectsOf(name, fault)),
		]);
		const [report, recording] = await diagnoseUntil(assertNamesEachFault);
		save('registries', recording);
		const byHand = workByHand(registries);
		for (const name of Object.keys(registryFaults) as FaultName[]) {
			const cause = causeOfFault(report, name);
			const [words, work] = byHand[name] ?? [];
			assert.ok(
				cause.steps.some(({ text, commands }) => (words ? words.test(text) : commands?.length)),
				name,
			);
			await runCommands(cause);
			await work?.();
		}
		await assertRecovers();
	});

	it('include a sandbox image that is missing', async () => {
		const setting = `sandbox_image = "${address}:${ports.open}/pause:1"`;
		await onNode('cp3', `sed -i 's|sandbox_image = .*|${setting}|' $CONTAINERD; restart_containerd`);
		await create(objectsOf('web', { image: goodImage }));
		const [report, recording] = await diagnoseUntil(({ summary }) =>
			assert.match(summary.split(' because ')[1]?.slice(0, -1) ?? summary, sandboxFault),
		);
		save('sandbox-image', recording);
		assert.match(report.causes[0]?.steps[0]?.text ?? '', /Correct the name or the tag.*as sandbox_image/);
		await onNode('cp3', 'tar -xPf /root/before-registries.tar $CONTAINERD; restart_containerd');
		await assertRecovers();
	});
}
