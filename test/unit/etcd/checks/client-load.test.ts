import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/client-load.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { handled, labelled, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

describe('etcd/client-load', () => {
	const start = {
		etcd_network_client_grpc_sent_bytes_total: 0,
		process_cpu_seconds_total: 0,
		etcd_mvcc_db_total_size_in_bytes: 1e8,
	};
	const after = (values: Record<string, number>, ...more: ReturnType<typeof handled>[]) =>
		watchedFacts(pageOf(start, [handled('OK', 0)]), pageOf({ ...start, ...values }, more));

	it('names the kind of load', () => {
		for (const [facts, kind, message] of [
			[
				after({ etcd_network_client_grpc_sent_bytes_total: 1e9 }, handled('OK', 10)),
				'reads',
				/large range reads \(10 reads in 10 s\)/,
			],
			[
				after({ process_cpu_seconds_total: 9 }, handled('OK', 100, 'Authenticate')),
				'signIns',
				/sign in 10 times per second/,
			],
			[after({}, handled('OK', 6, 'Snapshot')), 'maintenance', /6 snapshots in 10 s/],
		] as const) {
			const [finding] = findingsIn(check, facts);
			assert.deepEqual(finding?.data, { kind });
			assert.match(finding.message, message);
		}
		const waiting = pageOf({}, [labelled('grpc_server_started_total', { grpc_method: 'Lock' }, 40)]);
		assert.match(
			findingsIn(check, watchedFacts(waiting, [...waiting]))[0]?.message ?? '',
			/40 clients wait for a lock/,
		);
	});

	it('gives renewals to the shortest leases first', () => {
		const page = (short: number, long: number, renewals: number) =>
			pageOf(
				{
					etcd_debugging_lease_granted_total: short + long,
					etcd_debugging_lease_ttl_total_count: short + long,
					etcd_debugging_lease_ttl_total_sum: short * 10 + long * 3600,
				},
				[
					labelled('etcd_debugging_lease_ttl_total_bucket', { le: '16' }, short),
					labelled('etcd_debugging_lease_ttl_total_bucket', { le: '4096' }, short + long),
					labelled('grpc_server_msg_sent_total', { grpc_method: 'LeaseKeepAlive' }, renewals),
				],
			);
		const verdict = (short: number, long: number, renewals: number) =>
			verdictOf(check, watchedFacts(page(short, long, 0), page(short, long, renewals))).kind;
		// In 10 s, a lease of 10 s is renewed three times.
		assert.equal(verdict(50, 20_000, 150), 'failed');
		assert.equal(verdict(20_000, 50, 60_000), 'passed');
		assert.equal(verdict(50, 20_000, 150 + 167), 'passed');
	});

	it('is info for volume alone, and a warning if large reads fill the memory', () => {
		const severityOf = (memory: number) => {
			const values = { etcd_network_client_grpc_sent_bytes_total: 1e9, process_resident_memory_bytes: memory };
			return findingsIn(check, after(values, handled('OK', 10)))[0]?.severity;
		};
		assert.deepEqual([severityOf(3e8), severityOf(3e9)], ['info', 'warning']);
	});

	it('names the TTL of leases only if nearly all had it', () => {
		const page = (short: number, long: number) =>
			pageOf(
				{
					etcd_debugging_lease_granted_total: short + long,
					etcd_debugging_lease_ttl_total_count: short + long,
					etcd_debugging_lease_ttl_total_sum: short * 15 + long * 3600,
				},
				Object.entries({ 16: short, 2048: short, 4096: short + long, '+Inf': short + long }).map(([le, count]) =>
					labelled('etcd_debugging_lease_ttl_total_bucket', { le }, count),
				),
			);
		const describeLoad = (first, second) =>
			findingsIn(check, watchedFacts(first, second)).map(({ severity, message }) => `${severity}: ${message}`)[0];
		assert.match(describeLoad(page(9000, 54_000), page(10_000, 54_000)), /^info: .* 64000 leases that they do not/);
		assert.match(
			describeLoad(page(0, 63_000), page(0, 64_000)),
			/^warning: .* 64000 leases with a TTL of about 60 min/,
		);
	});

	it('names sign-ins that wait for the CPU, but not those that wait for the disk', () => {
		const page = (done: number, pending: number) =>
			pageOf({ process_cpu_seconds_total: done / 10, etcd_server_proposals_pending: pending }, [
				handled('OK', done, 'Authenticate'),
				labelled('grpc_server_started_total', { grpc_method: 'Authenticate' }, done + 6),
			]);
		const [finding] = findingsIn(check, watchedFacts(page(0, 0), page(12, 0)));
		assert.match(
			finding?.message ?? '',
			/faster than etcd can hash their passwords \(12 sign-ins in 10 s, and 6 wait\)/,
		);
		assert.equal(verdictOf(check, watchedFacts(page(0, 6), page(12, 6))).kind, 'passed');
	});

	it('passes for a busy member, and for a client that reads everything once', () => {
		assert.equal(
			verdictOf(check, after({ etcd_network_client_grpc_sent_bytes_total: 2e8 }, handled('OK', 50_000))).kind,
			'passed',
		);
		assert.equal(
			verdictOf(check, after({ etcd_network_client_grpc_sent_bytes_total: 1.2e8 }, handled('OK', 50))).kind,
			'passed',
		);
	});
});
