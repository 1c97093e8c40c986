import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkUpgrade, parseUpgradeTarget } from '../../../../src/app/upgrade/check-upgrade.ts';
import { fixFiles, offeredFix } from '../../../../src/config/lint/fix-files.ts';
import { lint } from '../../../../src/config/lint/lint.ts';
import { migrateFile } from '../../../../src/config/lint/migrate.ts';
import { applyEdits, parseFiles, type SourceFile } from '../../../../src/config/parse/index.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import type { Targets } from '../../../../src/model/facts.ts';
import { toLintText } from '../../../../src/report/lint-text.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';
import { options } from '../lint-of.ts';
import { certain, changed, config, doubtful } from './scripts.ts';

/** The text after each quick fix that the lightbulb offers. */
function afterQuickFixes(source: SourceFile, targets: Targets = {}): string[] {
	const { report, set } = lint([source], { ...options, targets });
	return findingsOf(report).flatMap(finding => {
		const offer = set.files[0] && offeredFix(finding, set.files[0], { ...options, targets });
		return offer && 'edits' in offer ? [applyEdits(source.text, offer.edits)] : [];
	});
}

function afterFix(source: SourceFile): string | undefined {
	return fixFiles([source], options)[0]?.file.source.text;
}

function upgradeOf(files: readonly SourceFile[], to = '1.37'): ReturnType<typeof checkUpgrade> {
	return checkUpgrade({ ...parseFiles(files), skipped: [], run: undefined }, parseUpgradeTarget(to), options.settings);
}

const withBothLineEnds = (path: string, text: string): SourceFile[] => [
	{ path, text },
	{ path, text: text.replaceAll('\n', '\r\n') },
];

describe('A change of the shape of a configuration', () => {
	for (const [path, text] of Object.entries(certain)) {
		it(`is made on request in ${path}, where its result is certain`, () => {
			for (const source of withBothLineEnds(path, text)) {
				const migrated = migrateFile(source);
				assert.deepEqual(migrated.refusals, []);
				assert.match(migrated.text, /v1beta4[^]*- name: audit-log-maxage/);
				assert.doesNotMatch(migrated.text, /v1beta3/);
				assert.match(afterQuickFixes(source).join(), /- name: audit-log-maxage/);
				assert.equal(lint([source], options).report.uncheckedFiles, undefined);
			}
		});
	}

	for (const [path, text] of [...Object.entries(changed), ...Object.entries(doubtful)]) {
		it(`is refused everywhere in ${path}, and the upgrade is not cleared`, () => {
			for (const source of withBothLineEnds(path, text)) {
				const migrated = migrateFile(source);
				assert.equal(migrated.text, source.text);
				assert.match(migrated.refusals.join(), /line \d+.* by hand/i);
				assert.equal(afterFix(source), source.text);
				assert.deepEqual(afterQuickFixes(source), []);
				const current = {
					path: 'other/current.yaml',
					text: config.replace(/apiServer:[^]*/, '').replace('beta3', 'beta4'),
				};
				assert.match(upgradeOf([source, current]).answer, /^(?:no|unknown)$/);
			}
		});
	}

	it('is refused in a script that is too large to follow', () => {
		const text = `${certain['plain.sh']}${'true\n'.repeat(6000)}`;
		assert.equal(migrateFile({ path: 'a.sh', text }).isRefused, true);
	});

	it('is never automatic, because another script can edit its result', () => {
		assert.equal(afterFix({ path: 'a.sh', text: certain['plain.sh'] ?? '' }), certain['plain.sh']);
		assert.equal(afterFix({ path: 'a.yaml', text: config }), config);
	});

	it('is refused for a map with unknown lines in a file that already has the new API version', () => {
		const text = config.replace('beta3', 'beta4');
		assert.equal(afterQuickFixes({ path: 'a.yaml', text }).length, 1);
		for (const more of ['    ${MORE}\n', '    {{ more }}\n', '{% if a %}\n    v: "2"\n{% endif %}\n']) {
			assert.deepEqual(afterQuickFixes({ path: 'a.yaml', text: text + more }), [], more);
		}
	});

	it('does not rename a key that sed looks for, and changes no value by itself that sed may look for', () => {
		const script = (field: string, sed: string): SourceFile => ({
			path: 'a.sh',
			text: `cat > k.yaml <<EOF\n${config.replace('beta3', 'beta4').replace(/apiServer:[^]*/, field)}\nEOF\nsed -i '${sed}' k.yaml\n`,
		});
		assert.deepEqual(afterQuickFixes(script('clusterNam: a', 's/clusterNam: .*/clusterNam: b/')), []);
		assert.equal(afterQuickFixes(script('clusterNam: a', 's/1.36.1/1.36.2/')).length, 1);
		const number = script('clusterName: 5', 's/: 5/: b/');
		assert.equal(afterFix(number), number.text);
	});
});

describe('A migration without a known Kubernetes version', () => {
	const unversioned = config.replace(/kubernetesVersion.*\n/, '');
	const script = (before: string, text: string): string => `${before}\ncat > k.yaml <<EOF\n${text}EOF\n`;
	const withVersion = (version: string): string => config.replace('v1.36.1', version);
	const older = {
		'repository.sh': script('echo "deb https://pkgs.k8s.io/core:/stable:/v1.30/deb/ /" > k8s.list', unversioned),
		'package.sh': script('apt-get install -y kubeadm=1.30.4-1.1', unversioned),
		'variable.sh': script('V=v1.29.4', withVersion('$V')),
		'default.sh': script('RELEASE=${RELEASE:-1.29.4}', withVersion('v${RELEASE}')),
		'label.yaml': withVersion('stable-1.29'),
	};

	for (const [path, text] of Object.entries({
		...older,
		'plain.yaml': unversioned,
		'stable.yaml': withVersion('stable'),
	})) {
		it(`is refused for ${path}, and asks for the version`, async () => {
			const folder = makeTempDir('migrate');
			writeFileSync(join(folder, path), text);
			const { code, stderr } = await runInProcess(['lint', '--migrate', '--fix', path], folder);
			assert.match(stderr, /not migrated: The Kubernetes version is not known.*--kubernetes-version/);
			assert.equal(code, 2);
			assert.equal(readFileSync(join(folder, path), 'utf8'), text);
			assert.deepEqual(afterQuickFixes({ path, text }), []);
		});
	}

	it('is made for the version that the user gives', () => {
		const { text } = migrateFile(
			{ path: 'a.yaml', text: unversioned },
			{ ...options, targets: { kubernetes: '1.31' } },
		);
		assert.match(text, /v1beta4/);
	});

	it('is refused if the file itself names an older release than the user assumes', () => {
		for (const [path, text] of Object.entries(older)) {
			const migrated = migrateFile({ path, text }, { ...options, targets: { kubernetes: '1.36' } });
			assert.equal(migrated.text, text);
			assert.match(migrated.refusals.join(), /^Line \d names Kubernetes 1\.(?:29|30)/);
		}
	});
});

describe('A configuration that a script or a template completes', () => {
	for (const [path, text] of Object.entries(changed)) {
		it(`is listed as not checked in ${path}`, () => {
			const source = { path, text: text.replace('v1beta3', 'v1beta4') };
			const { report } = lint([source], options);
			assert.equal(report.uncheckedFiles?.length, 1);
			assert.match(toLintText(report), /^! [^]*Could not check 1 file\.\n$/);
			const { answer, unseen } = upgradeOf([source]);
			assert.match(answer, /^(?:no|unknown)$/);
			assert.ok(unseen.some(each => each.startsWith(path)));
		});
	}

	it('has its API version judged, although the script appends to it', () => {
		const source = { path: 'a.sh', text: changed['second.sh'] ?? '' };
		const found = findingsOf(lint([source], options).report).map(({ check, severity }) => `${severity} ${check}`);
		assert.deepEqual(found, ['warning config/api-version-unsupported']);
		const { answer, items } = upgradeOf([source]);
		assert.equal(answer, 'no');
		assert.equal(items.find(({ severity }) => severity === 'error')?.check, 'config/api-version-unsupported');
	});

	it('is named by the upgrade check if a condition chooses its removed API version', () => {
		const { answer, unseen } = upgradeOf([{ path: 'k.j2', text: doubtful['whole.j2'] ?? '' }]);
		assert.equal(answer, 'unknown');
		assert.match(unseen.join(), /k\.j2:2\. kubeadm 1\.37 does not support/);
	});
});
