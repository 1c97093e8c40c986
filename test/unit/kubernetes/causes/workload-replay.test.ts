import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import type { Explained } from '../../../../src/engine/explain.ts';
import type { FoundCause } from '../../../../src/model/cause.ts';
import type { Finding } from '../../../../src/model/finding.ts';
import { headlineOf } from '../../../../src/report/headline.ts';
import { explainRecording } from '../../../cluster/objects/recordings.ts';

const archive = join(import.meta.dirname, '..', '..', '..', 'recordings', 'lab', 'workloads.json.br');

const firstLines: Readonly<Record<string, RegExp>> = {
	'controller-rbac':
		/^Pods of 6 Deployments .* ClusterRoleBinding system:controller:replicaset-controller does not exist\. The API server is up\.$/,
	'app-etcd':
		/^The etcd of platform\/etcd is not ready because its StatefulSet was scaled from 3 to 1.* The API server is up\./,
	limitrange:
		/^6 Deployments in 3 namespaces cannot create pods because their ResourceQuotas require.* The API server is up\./,
	'policy-param': /the parameter object of its binding trusted-images-all does not exist\. The API server is up\.$/,
	'injected-container':
		/^Pods of 6 Deployments .* the container mesh-init, which admission adds to each of them, keeps.* The API server is up\./,
	'conversion-url':
		/^Requests for certificates.certs.example.com .* conversion webhook fails: it refuses the connection.* The API server is up\./,
	'memory-unit': /^Pods of 6 Deployments .* their memory limit of 128m is less than 1 MiB\. The API server is up\.$/,
	'scheduler-lease':
		/^Pods of 6 Deployments .* not scheduled because kube-scheduler is not handling them\. The API server is up\.$/,
	runc: /^Pods of 3 Deployments .* the kubelet on cp3 reports the same error .*runc: exec format error.* The API server is up\./,
	nfs: /^Pods of 6 Deployments .* 3 nodes report the same error for each: .*-t nfs .*Output: mount.* The API server is up\./,
	dns: /cluster DNS is down: .* keeps crashing with ".*Unknown directive 'foward'"\. The API server is up\.$/,
	metrics:
		/metrics\.k8s\.io is not available: .* keeps crashing with ".*unknown flag: --kubelet-insecure-tsl"\. The API server is up\.$/,
};

/** CoreDNS, metrics-server and the CSI plugin were shell commands; the first two printed the error of the real program. */
describe('A recording of workloads in the kubeadm lab', () => {
	let recordings: Record<string, string>;
	before(() => {
		recordings = JSON.parse(brotliDecompressSync(readFileSync(archive)).toString());
	});
	const explained = (name: string): Explained => explainRecording(recordings[name]);
	const risks = (name: string, check: string): Finding[] =>
		explained(name).risks.flatMap(each => (each.check === `kubernetes/${check}` ? each.findings : []));
	/** Clients of what fails keep a cause that says only how they fail: nothing in these recordings shows why. */
	const isOfClients = ({ cause, isFallback }: FoundCause): boolean =>
		isFallback && /^kubernetes\/(?:container-fails|probe-does-not-pass)$/.test(cause);
	const ofClients = (name: string, check: string): Finding[] =>
		explained(name)
			.causes.filter(isOfClients)
			.flatMap(({ findings }) => findings.filter(each => each.check === `kubernetes/${check}`));

	for (const [name, line] of Object.entries(firstLines)) {
		it(`has one cause, in the first line (${name})`, () => {
			assert.match(headlineOf(explained(name)) ?? '', line);
			const { causes } = explained(name);
			assert.equal(causes.filter(each => !/^(?:dns|app-etcd)$/.test(name) || !isOfClients(each)).length, 1);
		});
	}

	it('has no cause and no finding about a workload during a rollout', () => {
		const { causes, risks: groups } = explained('rollout');
		assert.deepEqual(causes, []);
		assert.deepEqual(
			groups
				.flatMap(({ findings }) => findings)
				.filter(({ pods, check }) => pods ?? check === 'kubernetes/pods-not-created'),
			[],
		);
	});

	it('counts the workloads without a ready pod', () => assert.equal(explained('nfs').kubernetes?.unreadyWorkloads, 6));

	it('has an error for each workload that lost its last ready pod a minute ago', () =>
		assert.deepEqual(
			ofClients('app-etcd', 'pod-not-ready').map(({ severity }) => severity),
			['error', 'error', 'error'],
		));

	it('has crashing containers that the kubelet reports as terminated, with their pods', () => {
		const findings = ofClients('crashes', 'container-waiting');
		assert.deepEqual(
			findings.map(({ pods }) => pods?.length),
			[1, 1, 1],
		);
		assert.match(findings[0]?.message ?? '', /container api keeps crashing: it exited with code 1/);
	});

	it('has the commands for all namespaces in one step', () =>
		assert.equal(explained('limitrange').causes[0]?.action.match(/describe resourcequota/g)?.length, 3));

	it('needs no default StorageClass for claims that name their volume', () =>
		assert.deepEqual(risks('csi', 'default-storage-class'), []));

	it('only warns about requests to etcd that were very slow earlier', () =>
		assert.deepEqual(new Set(risks('quiet', 'etcd-calls-slow').map(({ severity }) => severity)), new Set(['warning'])));

	it('names the namespaces that wait for a conversion webhook', () =>
		assert.match(
			explained('conversion').causes[0]?.evidence.join('\n') ?? '',
			/cannot be deleted until then: certs and preview\./,
		));

	it('counts the pods with an address on a node that has none left', () =>
		assert.match(explained('ipam').causes[0]?.evidence.join('\n') ?? '', /254 addresses, and pods on cp2 use 0\./));
});
