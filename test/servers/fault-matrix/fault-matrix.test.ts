import assert from 'node:assert/strict';
import { etcdVersions } from '../../../scripts/setup/etcd.mjs';
import { diagnose, idsOf } from '../../support/command-line.ts';
import { versionTag } from '../../support/tags.ts';
import { always, faults, type Fault, type Scene } from './faults.ts';
import type { EtcdVersion } from '../../support/etcd-cluster.ts';

/** On a busy machine, the large writes that cause a fault are really slow. */
const afterLargeWrites = ['etcd/slow-backend-commit', 'etcd/slow-wal-fsync'];

/** The idle cluster shows what each version has `always`. */
const dependsOnVersion = ({ fault, versions, expectIn, hidesIn = etcdVersions }: Fault): boolean =>
	fault === 'idle' || versions !== undefined || expectIn !== undefined || hidesIn !== etcdVersions;

/** Causes every fault on a real cluster of every version: the report must contain exactly the expected findings. */
describe('fault matrix', function () {
	this.timeout(90_000);
	for (const version of etcdVersions) {
		describe(`etcd ${version}`, () => {
			for (const fault of faults.filter(each => !each.early && (each.versions?.includes(version) ?? true))) {
				const tag = versionTag(version, dependsOnVersion(fault) ? '@integration' : '@release');
				it(`${fault.group}: ${fault.fault}${tag}`, () => tryFault(fault, version));
			}
		});
	}
	for (const fault of faults.filter(each => each.early)) {
		// Mocha runs these hooks only if a filter leaves one of the tests.
		describe(`${fault.group}: ${fault.fault}`, () => {
			const scenes = new Map<EtcdVersion, Promise<Scene>>();
			before(async () => {
				for (const version of etcdVersions) scenes.set(version, fault.make(version));
				// The test of the version reports a failure.
				await Promise.allSettled(scenes.values());
			});
			after(() => Promise.allSettled([...scenes.values()].map(async scene => (await scene).cluster.close())));
			for (const version of etcdVersions) {
				it(`etcd ${version}`, () => {
					const scene = scenes.get(version);
					scenes.delete(version);
					return tryFault(fault, version, scene);
				});
			}
		});
	}
});

async function tryFault(fault: Fault, version: EtcdVersion, early?: Promise<Scene>): Promise<void> {
	const scene = await (early ?? fault.make(version));
	const running = () => scene.cluster.members.filter(member => member.running).map(({ name }) => name);
	const before = running();
	try {
		const endpoints = (scene.endpoints ?? scene.cluster.endpoints).join(',');
		const { report, stderr } = await diagnose(['--endpoints', endpoints, '--window', '0', ...(scene.args ?? [])]);
		assert.equal(stderr.includes('bug'), false, stderr);
		assert.deepEqual(running(), before, 'the diagnosis crashed a member');
		const found = idsOf(report).filter(id => fault.group !== 'data' || !afterLargeWrites.includes(id));
		assert.deepEqual(found, expectedOf(fault, version), JSON.stringify(report, undefined, 1));
	} finally {
		try {
			await scene.close?.();
		} finally {
			await scene.cluster.close();
		}
	}
}

function expectedOf(fault: Fault, version: EtcdVersion): string[] {
	const shared = fault.hidesIn?.includes(version) ? [] : always[version];
	return [...new Set([...shared, ...fault.expect, ...(fault.expectIn?.[version] ?? [])])].sort();
}
