import assert from 'node:assert/strict';
import { configChecks } from '../../../../src/config/checks/index.ts';
import { idsOfSeveral, isHeldAgainstOthers, lintTogether } from '../../../../src/config/lint/lint-together.ts';
import { lintParsed } from '../../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import type { CertificateFile } from '../../../../src/model/facts.ts';
import type { Finding } from '../../../../src/model/finding.ts';
import { parseFile, type ParsedFile } from '../../../../src/config/parse/index.ts';
import { lintWorkspace, options, workspacesOf } from '../lint-of.ts';

const now = Date.parse('2027-06-01T00:00:00Z');

function together(files: readonly ParsedFile[], certificateFiles: readonly CertificateFile[] = []): Finding[] {
	return [...lintTogether(files, { ...options, now, certificateFiles })].flat();
}

function named(findings: readonly Finding[]): string[] {
	return findings.map(({ check, location }) => `${location?.file}:${location?.line} ${check}`).sort();
}

describe('Comparing files during an edit', () => {
	for (const name of workspacesOf('workspaces')) {
		it(`finds the same as a run over the folder of ${name}`, async () => {
			const { files, report, facts } = await lintWorkspace('workspaces', name);
			const parsed = files.map(file => parseFile(file)).filter(isHeldAgainstOthers);
			const expected = findingsOf(report).filter(({ check }) => idsOfSeveral.has(check));
			assert.ok(expected.some(({ check }) => check === `config/${name}`));
			assert.deepEqual(named(together(parsed, facts.certificateFiles)), named(expected));
		});

		it(`finds nothing new with rules for single files in ${name}`, async () => {
			const { files, report } = await lintWorkspace('workspaces', name);
			const alone = files.flatMap(file => findingsOf(lintParsed([parseFile(file)], { ...options, now }).report));
			const isOther = ({ check }: Finding) => !idsOfSeveral.has(check);
			assert.deepEqual(named(alone.filter(isOther)), named(findingsOf(report).filter(isOther)));
		});
	}

	it('uses only registered rules', () => {
		assert.ok(idsOfSeveral.size >= 8);
		assert.ok([...idsOfSeveral].every(id => configChecks.some(check => check.id === id)));
	});

	it('respects suppression comments', () => {
		const pod = (suffix: string) =>
			`apiVersion: v1\nkind: Pod\nmetadata: { name: etcd } ${suffix}\nspec: { containers: [{ command: [etcd, --name=a] }] }\n`;
		const copies = (suffix: string) => [
			parseFile({ path: 'file:///w/manifests/etcd.yaml', text: pod(suffix) }),
			parseFile({ path: 'file:///w/manifests/etcd.yaml.bak', text: pod('') }),
		];
		const found = (suffix: string) => named(together(copies(suffix)));
		assert.deepEqual(found(''), [
			'file:///w/manifests/etcd.yaml.bak:3 config/static-pod-copied',
			'file:///w/manifests/etcd.yaml:3 config/static-pod-copied',
		]);
		assert.deepEqual(found('# quorum-ignore: config/static-pod-copied'), [
			'file:///w/manifests/etcd.yaml.bak:3 config/static-pod-copied',
		]);
	});
});
