import assert from 'node:assert/strict';
import { withHarms, type Placed, type Setup } from '../servers/fault-matrix/harmed-cluster.ts';
import { filled, killed, serverCertificate } from '../servers/fault-matrix/harms.ts';
import { until } from '../servers/fault-matrix/scene.ts';
import { diagnose } from '../support/command-line.ts';

/** Faults that are added to those of the grades before it, the exit code, and the first line. */
type Grade = readonly [harms: readonly Placed[], code: number, says: RegExp];

function assertGrades(setup: Setup, grades: readonly Grade[]): Promise<void> {
	return withHarms({ ...setup, isIdle: true }, [], async (args, cluster) => {
		for (const [harms, code, says] of grades) {
			for (const [harm, member] of harms) await harm.apply(cluster, cluster.member(member));
			// With quorum, the election after the loss of a leader is not part of the fault.
			const running = cluster.members.filter(member => member.running);
			await until('the members have noticed the fault', async () => {
				const pages = await Promise.all(running.map(member => member.get('/metrics')));
				const count = (metric: string) => pages.filter(page => page?.body.includes(`\n${metric} 1\n`)).length;
				return 2 * running.length > cluster.members.length
					? count('etcd_server_is_leader') === 1 && count('etcd_server_has_leader') === running.length
					: count('etcd_server_has_leader') === 0;
			});
			const ran = await diagnose([...args, '--window', '1s']);
			assert.match(ran.report.summary ?? '', new RegExp(says, 'i'));
			assert.equal(ran.code, code, ran.report.summary);
		}
	});
}

describe('grades of etcd faults', function () {
	this.timeout(240_000);

	for (const hasAuthentication of [false, true]) {
		// With authentication, the faults begin on the leader.
		const [first, second, third] = hasAuthentication ? [0, 1, 2] : [2, 1, 0];
		const variant = hasAuthentication ? 'leader first, with authentication' : 'followers first';

		it(`one to all of three members are dead (${variant})`, () =>
			assertGrades({ hasAuthentication }, [
				[[[killed, first]], 1, /^m\d is not running.* one more failure loses quorum/],
				[[[killed, second]], 1, /^Reads and writes fail because m\d and m\d are not running/],
				[[[killed, third]], 2, /^Reads and writes fail because etcd is not running at any of the 3 endpoints/],
			]));

		it(`one to all of five members are dead (${variant})`, () =>
			assertGrades({ hasAuthentication, size: 5 }, [
				[[[killed, first]], 1, /^m\d is not running.* The cluster is up/],
				[[[killed, second]], 1, /^m\d and m\d are not running.* one more failure loses quorum/],
				[[[killed, third]], 1, /^Reads and writes fail because m0, m1 and m2 are not running/],
				[[[killed, 3]], 1, /^Reads and writes fail because m0, m1, m2 and m3 are not running/],
				[[[killed, 4]], 2, /^Reads and writes fail because etcd is not running at any of the 5 endpoints/],
			]));

		it(`the database fills its quota (${variant})`, () =>
			assertGrades({ hasAuthentication }, [
				[[[filled(0.5), first]], 0, /The cluster is up: 3 of 3 members are healthy/],
				[[[filled(0.82), first]], 0, /^Writes will fail when the database reaches its space quota.* The cluster is up/],
				[[[filled(0.96), first]], 1, /^Writes will fail when the database reaches its space quota.* The cluster is up/],
				[[[filled(2), first]], 1, /^Writes fail because the database.* has reached its space quota of 16 MiB/],
			]));

		it(`server certificates expire (${variant})`, () =>
			assertGrades({ hasAuthentication }, [
				[[[serverCertificate(60), first]], 0, /^The cluster is up: 3 of 3 members are healthy[^:]*$/],
				[[[serverCertificate(20), first]], 0, /Warning: The server certificate of m\d expires in 20 d/],
				[[[serverCertificate(3), first]], 1, /^The server certificate of m\d expires in 3 d/],
				[[[serverCertificate(-1), first]], 1, /[Tt]he server certificate of m\d expired on/],
				[[[serverCertificate(-1), second]], 1, /[Tt]he server certificate of m\d and m\d expired on/],
				[[[serverCertificate(-1), third]], 2, /[Tt]he server certificate of all 3 members expired on/],
			]));
	}
});
