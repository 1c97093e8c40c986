import assert from 'node:assert/strict';
import { once } from 'node:events';
import { encodeFields } from '../../src/base/formats/protobuf.ts';
import { loadsOf } from '../../src/etcd/analysis/client-load.ts';
import { sampleValue } from '../../src/etcd/analysis/counters.ts';
import { isZeroSilent, readsMetric } from '../../src/etcd/analysis/metrics.ts';
import { parseMetrics } from '../../src/etcd/client/metrics-text.ts';
import type { Sample } from '../../src/model/facts.ts';
import { until } from '../servers/fault-matrix/scene.ts';
import { Application } from '../support/etcd-application.ts';
import { startCluster } from '../support/etcd-cluster.ts';

type Work = (application: Application, sample: () => Promise<Sample[]>) => Promise<unknown>;

const times = (count: number, work: () => Promise<unknown>) => Promise.all(Array.from({ length: count }, work));

/** One round is a load just below the limit if it takes `windowMs`. */
const kinds: readonly (readonly [kind: string, windowMs: number, round: Work])[] = [
	['writes', 1000, application => times(5, () => application.call('KV/Put', { 1: 'a', 2: 'x'.repeat(400_000) }))],
	['requests', 50, application => times(300, () => application.call('KV/Range', { 1: 'a' }))],
	[
		'events',
		100,
		async application => {
			const streams = Array.from({ length: 60 }, () =>
				application.open('Watch/Watch', { 1: encodeFields({ 1: 'a' }) }),
			);
			const next = () => Promise.all(streams.map(stream => once(stream, 'data')));
			await next();
			await Promise.all([next(), application.call('KV/Put', { 1: 'a', 2: 'x'.repeat(50_000) })]);
			streams.forEach(stream => stream.cancel());
		},
	],
	[
		'expiries',
		500,
		async (application, sample) => {
			await times(150, () => application.call('Lease/LeaseGrant', { 1: 1 }));
			await until('the leases expire', async () => {
				const samples = await sample();
				const [granted, revoked] = ['granted', 'revoked'].map(each =>
					sampleValue(samples, `etcd_debugging_lease_${each}_total`),
				);
				return granted === revoked;
			});
		},
	],
];

/** The counters are those of real etcd. A small machine cannot reach the rates, so the length of the window is modelled. */
describe('grades of client load', function () {
	this.timeout(120_000);
	for (const [kind, windowMs, round] of kinds) {
		it(`is the heaviest kind, and never milder for more (${kind})`, async () => {
			const cluster = await startCluster({ size: 1 });
			const member = cluster.member(0);
			const application = new Application(member.clientUrl);
			const sample = async () => parseMetrics((await member.get('/metrics'))?.body ?? '', readsMetric, isZeroSilent);
			try {
				const first = await sample();
				const levels: number[] = [];
				for (const more of [1, 1, 3]) {
					for (let count = 0; count < more; count++) await round(application, sample);
					const answer = { url: member.clientUrl, windowMs, first, second: await sample() };
					const [heaviest] = loadsOf([{ endpoint: member.clientUrl, answer }]);
					assert.equal(heaviest?.kind, kind, heaviest?.because);
					levels.push(heaviest.level);
				}
				const [mild = 0, fault = 0, severe = 0] = levels;
				assert.ok(mild < 1 && fault >= 1 && severe > fault, levels.join());
			} finally {
				await application.stop();
				await cluster.close();
			}
		});
	}
});
