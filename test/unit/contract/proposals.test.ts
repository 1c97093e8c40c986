import assert from 'node:assert/strict';
import { GiB, MiB } from '../../../src/base/bytes.ts';
import { proposedChanges } from '../../../src/config/lint/proposed-changes.ts';
import { parseFiles } from '../../../src/config/parse/index.ts';
import { fileOfCheck } from '../../../scripts/check-files.ts';
import { checks } from '../../../src/etcd/checks/index.ts';
import { clusterChecks } from '../../../src/kubernetes/checks/index.ts';
import type { Facts, Status } from '../../../src/model/facts.ts';
import {
	each,
	except,
	factsOf,
	findingsIn,
	ids,
	metricsOf,
	now,
	samplesOf,
	silent,
	statusOf,
} from '../../support/facts.ts';
import { kubeObjectOf, kubernetesFactsOf, listingOf } from '../../support/kubernetes-facts.ts';
import { readSourceTexts } from '../../support/source-texts.ts';
import { describeRemedy } from '../../../src/engine/remedy.ts';

const locksOut = 'It locks out the clients that have no certificate yet.';
const needsAddress = 'Only the user knows the right address.';
const hidesCause = 'It hides a slow disk or network, and makes every failover slower.';

/** Checks whose remedy names a flag that is not proposed, and why. */
const notProposed: Readonly<Record<string, string>> = {
	'cluster-api/byoh-host-unsuitable': 'It is a flag of the host agent, which no file configures.',
	'etcd/advertised-url-unusable': needsAddress,
	'etcd/client-auth-off': locksOut,
	'etcd/endpoint-not-advertised': needsAddress,
	'etcd/leader-changes': hidesCause,
	'etcd/member-name-ambiguous': 'Files are matched by this name, and the member can be one to remove.',
	'etcd/member-not-started': 'The member can be one to remove, and a second start with old data splits the cluster.',
	'etcd/metrics-exposed': 'Monitoring and probes that use the address would fail.',
	'etcd/plain-http': locksOut,
	'etcd/slow-peer-round-trip': hidesCause,
	'etcd/term-growing': 'The flag is not reported, and does not repair the network.',
	'etcd/weak-tls': 'etcd refuses these versions by default, so a proxy is the cause.',
	'kubernetes/api-endpoints-differ': needsAddress,
	'kubernetes/apiserver-authorization-off': 'It locks out the clients that have no role yet.',
	'kubernetes/control-plane-pods-differ': 'The value can be another one on each node.',
	'kubernetes/cache-newer-than-etcd': 'These are flags of the next restore.',
	'kubernetes/etcd-client-auth-off': locksOut,
	'kubernetes/events-fill-storage': 'The running value is not known, and the events are the evidence of their source.',
	'kubernetes/pod-cidr-missing': 'Another range can overlap with other networks.',
};

const sized = (quotas: readonly number[], dbSizeBytes: number, more: Partial<Status> = {}) =>
	factsOf({
		statuses: each(i =>
			statusOf(i, { quotaBytes: quotas[i % quotas.length] ?? 0, dbSizeBytes, dbSizeInUseBytes: dbSizeBytes, ...more }),
		),
	});

function podOf(component: string, ...flags: string[]) {
	const labels = { component, tier: 'control-plane' };
	const image = component === 'etcd' ? 'registry.k8s.io/etcd:3.6.4-0' : `registry.k8s.io/${component}:v1.34.1`;
	const spec = { containers: [{ name: component, image, command: [component, ...flags] }] };
	return { labels, spec };
}

function running(...pods: ReturnType<typeof podOf>[]): Partial<Facts> {
	const objects = pods.map(({ labels, spec }) =>
		kubeObjectOf(
			'v1',
			'Pod',
			{ name: `${labels.component}-m0`, namespace: 'kube-system', labels },
			{ spec: { ...spec, nodeName: 'm0' } },
		),
	);
	const apiServerMetrics = [{ name: 'apiserver_storage_size_bytes', labels: {}, value: 1.8 * GiB }];
	return kubernetesFactsOf({ pods: listingOf(...objects), apiServerMetrics });
}

const etcd = podOf('etcd', '--name=m0');
const unsafe = podOf('etcd', '--name=m0', '--unsafe-no-fsync');
const notCompacting = podOf('kube-apiserver', '--etcd-compaction-interval=0');
const quota = (bytes: number) => `--quota-backend-bytes=${bytes}`;
const neverCompacted = factsOf({
	statuses: each(i => statusOf(i, { revision: 200_000 })),
	metrics: each(() => metricsOf(samplesOf({ etcd_debugging_mvcc_compact_revision: 0 }), undefined)),
	hashes: [],
});
const earlierSizes = [4, 3, 2, 1].map(hours => ({
	takenAt: now - hours * 3_600_000,
	memberId: ids[0] ?? '',
	dbSizeBytes: GiB - hours * 200 * MiB,
}));

/** Facts with the finding, the last flag of the manifest after the change, and the manifest. */
const proposed: Readonly<Record<string, readonly [Partial<Facts>, string, ReturnType<typeof podOf>?]>> = {
	'etcd/corruption-check-off': [factsOf(), '--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true'],
	'etcd/database-growing': [{ ...sized([2 * GiB], GiB), earlierSizes }, quota(4 * GiB)],
	'etcd/no-compaction': [neverCompacted, '--auto-compaction-retention=1h'],
	'etcd/quota-above-maximum': [sized([16 * GiB], GiB), quota(8 * GiB)],
	'etcd/quota-default-for-large-database': [sized([2 * GiB], 1.2 * GiB), quota(4 * GiB)],
	'etcd/quota-disabled': [sized([-1], 3.5 * GiB), quota(8 * GiB)],
	'etcd/quota-near-limit': [sized([2 * GiB], 1.8 * GiB), quota(4 * GiB)],
	'etcd/quotas-differ': [sized([2 * GiB, 6 * GiB], GiB), quota(6 * GiB)],
	'kubernetes/compaction-off': [running(etcd, notCompacting), '--etcd-compaction-interval=5m', notCompacting],
	'kubernetes/etcd-unsafe-flag': [running(unsafe), '--name=m0', unsafe],
	'kubernetes/storage-near-quota': [running(etcd), quota(4 * GiB)],
};

const all = [...checks, ...clusterChecks];
const firstFinding = (id: string, facts: Partial<Facts>) =>
	findingsIn(all.find(check => check.id === id) ?? assert.fail(id), facts)[0] ?? assert.fail(`${id} found nothing`);

describe('A live check whose remedy names a flag', () => {
	it('proposes it, or has a reason not to', () => {
		// Flags in backticks are those of a command.
		const namesFlag = (text: string) => /(?<![\w-])--[a-z]+|\bthe flag\b/.test(text.replace(/`[^`]*`/g, ''));
		const isAdvice = (text: string) => /(?:^|[.,:] )(?:set|raise|lower|use|add|remove|enable|pass)\b/i.test(text);
		const { texts } = readSourceTexts();
		const naming = all.filter(({ id, remedy }) => {
			const own = texts.filter(({ place }) => place.startsWith(`${fileOfCheck(id)}:`));
			return namesFlag(describeRemedy({ remedy })) || own.some(({ text }) => isAdvice(text) && namesFlag(text));
		});
		assert.deepEqual(naming.map(({ id }) => id).sort(), [...Object.keys(proposed), ...Object.keys(notProposed)].sort());
	}).timeout(60_000);

	for (const [id, [facts, flag, { labels, spec } = etcd]] of Object.entries(proposed)) {
		it(`changes a manifest: ${id}`, () => {
			const text = JSON.stringify({
				apiVersion: 'v1',
				kind: 'Pod',
				metadata: { name: labels.component, labels },
				spec,
			});
			const [change] = proposedChanges(firstFinding(id, facts), parseFiles([{ path: 'pod.json', text }]));
			assert.equal(JSON.parse(change?.added[0] ?? 'null')?.spec.containers[0].command.at(-1), flag);
		});
	}

	const nearLimit = sized([2 * GiB], 1.8 * GiB);
	for (const [reason, id, facts] of [
		['a defragmentation is enough', 'etcd/quota-near-limit', sized([2 * GiB], 1.8 * GiB, { dbSizeInUseBytes: MiB })],
		['the quota is at its maximum', 'etcd/quota-near-limit', sized([8 * GiB], 7 * GiB)],
		['a member is down', 'etcd/quota-near-limit', { ...nearLimit, statuses: except(nearLimit.statuses, 1, silent(1)) }],
		['any quota would stop writes', 'etcd/quota-disabled', sized([-1], 9 * GiB)],
		['a lower quota could stop writes', 'etcd/quota-above-maximum', sized([16 * GiB], 5 * GiB)],
		[
			'a file has a longer retention',
			'etcd/no-compaction',
			{
				...neverCompacted,
				manifests: [{ document: 'a', component: 'etcd', flags: { 'auto-compaction-retention': '72h' } }],
			},
		],
	] as const) {
		it(`proposes nothing if ${reason}`, () => assert.equal(firstFinding(id, facts).proposal, undefined));
	}
});
