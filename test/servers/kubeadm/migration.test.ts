import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { migrateFile } from '../../../src/config/lint/migrate.ts';
import { rootOf } from '../../../src/config/analysis/config-tree.ts';
import { goDuration } from '../../../src/base/formats/go-duration.ts';
import { parseFile } from '../../../src/config/parse/index.ts';
import { unknownFieldsOf } from '../../../src/config/schema/unknown-fields.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { casesFor } from './cases.ts';
import { basesFor, kubeadmOf } from './oracle.ts';
import { migrate, validate } from './validate.ts';

/** Files of v1beta3 for the newest Kubernetes. */
const texts = [...basesFor('1.30'), ...casesFor('1.30')].map(text =>
	text.replace(/(?<=ersion: v?)1\.30\.\d+/g, '1.36.1'),
);

const context = { settings: defaultSettings, targets: { kubernetes: '1.36.1' } };

const timeout = /controlPlaneComponentHealthCheck: (\S+)/;

/**
 * Removes differences that do not matter: kubeadm generates random tokens, and version 1.36 writes zero for one timeout of files
 * that already have the newest API version. The test compares that timeout separately.
 */
function comparable(migrated: string, text: string): string {
	const rest = migrated.replace(timeout, 'controlPlaneComponentHealthCheck: set');
	const known = text.includes('token:') ? rest : rest.replace(/token: \w{6}\.\w{16}/g, 'token: random');
	// kubeadm sorts arguments from a map by name. Their names are unique.
	const pairs = known.replace(/(- name: .*)\n +(value: .*)/g, '$1 $2');
	return pairs.replace(/(?:^ *- name: .* value: .*\n)+/gm, block => block.split('\n').sort().join('\n'));
}

/** The file in an older API version with a field that only old versions have. Undefined if it uses newer fields. */
function asOlder(text: string, version: string): string | undefined {
	const older = text
		.replaceAll('kubeadm.k8s.io/v1beta3', `kubeadm.k8s.io/${version}`)
		.replace(/^kind: ClusterConfiguration(\r?\n)/m, '$&useHyperKubeImage: true$1');
	const { configs } = parseFile({ path: 'old.yaml', text: older });
	const unknown = configs
		.filter(({ errors }) => errors.length === 0)
		.flatMap(each => [...unknownFieldsOf(rootOf(each))]);
	return unknown.length === 0 ? older : undefined;
}

/** In old versions, zero means the default. */
function timeoutIn(text: string): number | undefined {
	return goDuration(timeout.exec(text)?.[1] ?? '4m0s') || 240_000;
}

describe('migrateFile compared to kubeadm @release', function () {
	this.timeout(600_000);
	let folder: string;

	before(() => {
		folder = makeTempDir('migration');
	});

	after(() => removeTempDir(folder));

	it('returns valid files with the same configuration', async () => {
		const kubeadm = await kubeadmOf('1.36');
		const left = texts.entries();
		let compared = 0;
		let ofOlder = 0;
		const work = async (worker: number) => {
			const [old, fresh] = [join(folder, `${worker}-old.yaml`), join(folder, `${worker}-new.yaml`)];
			for (const [, text] of left) {
				writeFileSync(old, text);
				const theirs = await migrate(kubeadm, old).catch(() => undefined);
				if (!theirs) {
					continue;
				}
				const { text: ours, to, refusals } = migrateFile({ path: old, text }, context);
				assert.deepEqual(refusals, [], text);
				assert.ok(!ours.includes('v1beta3'), ours);
				for (const version of ['v1beta1', 'v1beta2']) {
					const older = asOlder(text, version);
					if (older !== undefined) {
						assert.deepEqual(migrateFile({ path: old, text: older }, context), { text: ours, to, refusals: [] }, older);
						ofOlder += 1;
					}
				}
				writeFileSync(fresh, ours);
				const { accepts, output } = await validate(kubeadm, fresh);
				assert.ok(accepts && !output.includes('deprecated API spec'), `${output}${ours}`);
				const again = await migrate(kubeadm, fresh);
				assert.equal(comparable(again.text, text), comparable(theirs.text, text), ours);
				assert.equal(timeoutIn(ours), timeoutIn(theirs.text), ours);
				compared += 1;
			}
		};
		await Promise.all([0, 1, 2].map(work));
		assert.ok(compared >= 60 && ofOlder >= 60, `only ${compared} files, and ${ofOlder} of older versions`);
	});
});
