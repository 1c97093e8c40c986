import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { decodeFile } from '../../../../src/base/file-text.ts';
import { fixFiles } from '../../../../src/config/lint/fix-files.ts';
import { migrateFile, migrateFiles } from '../../../../src/config/lint/migrate.ts';
import type { Targets } from '../../../../src/model/facts.ts';
import { parseHostsFile } from '../../../../src/operations/recovery/hosts-file.ts';
import { afterFix } from '../after-fix.ts';
import { findings, options } from '../lint-of.ts';
import { settingsInEffect } from './settings-in-effect.ts';

const tests = join(import.meta.dirname, '../../..');
const fixtures = ['fixtures', 'cases']
	.flatMap(folder => readdirSync(join(tests, folder), { recursive: true, withFileTypes: true }))
	.filter(entry => entry.isFile() && /\.(?:ya?ml|conf|env|service|ini)$|^hosts\.json$/.test(entry.name))
	.map(({ parentPath, name }) => join(parentPath, name))
	.sort()
	.map(path => ({ path, text: decodeFile(readFileSync(path)).text }));

function fixed(text: string, targets: Targets = {}, beside: string[] = [], path = 'a.yaml'): string {
	const files = [{ path, text }, ...beside.map((other, index) => ({ path: `${index}.yaml`, text: other }))];
	return fixFiles(files, { ...options, targets })[0]?.file.source.text ?? assert.fail();
}

/** Whether one letter is added, removed, replaced or swapped, apart from case and separators. */
function isSlip(a: string, b: string): boolean {
	let [x = '', y = ''] = [a, b].map(name => name.toLowerCase().replace(/[-_]/g, ''));
	while (x && x[0] === y[0]) [x, y] = [x.slice(1), y.slice(1)];
	while (x && x.at(-1) === y.at(-1)) [x, y] = [x.slice(0, -1), y.slice(0, -1)];
	return Math.max(x.length, y.length) <= 1 || (x.length === 2 && y === `${x[1]}${x[0]}`);
}

/** Fails unless each setting keeps its value. Only the name of a refused flag can differ. */
function assertSameSettings(text: string, after: string, about: string): void {
	const [old, now] = [settingsInEffect(text), settingsInEffect(after)];
	const added = [...now.keys()].filter(path => !old.has(path));
	for (const [path, value] of old) {
		const isFlag =
			/^Exec|(?:ARGS|OPTS)\/|^Environment\/|\/(?:command|args|\w*[eE]xtraArgs|\w+_extra_args|[\w-]+-arg)\//.test(path);
		const index = isFlag && !now.has(path) ? added.findIndex(other => isSlip(path, other)) : -1;
		// An example has its command twice, so the corrected flag can be there already.
		const twin = isFlag && !now.has(path) ? [...now.keys()].find(other => isSlip(path, other)) : undefined;
		const result = now.get(index < 0 ? (twin ?? path) : (added.splice(index, 1)[0] ?? ''));
		assert.ok(result === value, `${path}: ${value} became ${result} in ${about}\n${text}`);
	}
	assert.deepEqual(added, [], `${about}\n${text}`);
}

/** Changes one of the lines that match. */
const onLine = (pattern: RegExp, to: string) => (text: string, pick: number) => {
	const lines = text.split('\n');
	const indexes = lines.flatMap((line, index) => (pattern.test(line) ? [index] : []));
	const chosen = indexes[pick % indexes.length];
	return lines.map((line, index) => (index === chosen ? line.replace(pattern, to) : line)).join('\n');
};
const variations: Record<string, (text: string, pick: number) => string> = {
	'a key twice': onLine(/^( *[\w-]+: )[\w/].*/, '$1earlier\n$&'),
	'a flag twice': onLine(/^( *- --[\w-]+=).*/, '$17\n$&'),
	'a misspelled key': onLine(/^( *\w[\w-]{4,})[a-zA-Z]([a-zA-Z][:=])/, '$1$2'),
	'a misspelled flag': onLine(/(--[\w-]{4,})[a-z]([a-z]=)/, '$1$2'),
	'a quoted value': onLine(/^( *[\w-]+: )(\d+|true|false)$/, '$1"$2"'),
	'an older API version': text => text.replaceAll('kubeadm.k8s.io/v1beta4', 'kubeadm.k8s.io/v1beta3'),
	'no release': text => text.replace(/^kubernetesVersion:.*\n/gm, ''),
	'a label as the release': text => text.replace(/(?<=^kubernetesVersion: ).*/gm, 'stable-1.30'),
};

describe('All automatic fixes @ci', function () {
	this.timeout(180_000);
	const releases = fc.constantFrom<Targets>(
		{},
		{ kubernetes: '1.30.3', etcd: '3.5.21' },
		{ kubernetes: '1.34.1', etcd: '3.6.5' },
		{ etcd: '3.7.0' },
	);

	for (const [name, vary] of Object.entries({ 'no change': (text: string) => text, ...variations })) {
		it(`keep the settings in effect of each fixture with ${name}`, async () => {
			const draws = await fc.sample(fc.tuple(releases, fc.nat()), { seed: 38, numRuns: fixtures.length });
			let changed = 0;
			for (const [index, fixture] of fixtures.entries()) {
				const [targets, pick] = draws[index] ?? assert.fail();
				const text = vary(fixture.text, pick);
				const after = text === fixture.text && name !== 'no change' ? text : fixed(text, targets, [], fixture.path);
				if (after !== text) {
					assertSameSettings(text, after, `${fixture.path} for ${JSON.stringify(targets)}`);
					changed++;
				}
			}
			assert.ok(changed >= 5, `only ${changed} changed files`);
		});
	}
});

const cluster = (version: string, api = 'v1beta4') =>
	`apiVersion: kubeadm.k8s.io/${api}\nkind: ClusterConfiguration\nkubernetesVersion: ${version}\n`;
const caseFile = (path: string) => readFileSync(join(tests, 'cases', path), 'utf8');
const joining = caseFile('join-beside-two-patch-releases/input/join.yaml');
const etcdFile = (...lines: string[]) =>
	['name: a', 'listen-client-urls: http://127.0.0.1:2379', ...lines, ''].join('\n');
const pod = (program: string, tag: string, ...flags: string[]) =>
	`apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: a\n    image: registry.k8s.io/${program}:${tag}\n    command:\n${[program, ...flags].map(word => `    - ${word}\n`).join('')}`;

describe('lint --fix', () => {
	it('keeps the last of duplicate keys and flags', () => {
		assert.equal(fixed(etcdFile('data-dir: /a', 'data-dir: /b', 'data-dir: /c')), etcdFile('data-dir: /c'));
		assert.equal(fixed(pod('etcd', '3.6.5', '--data-dir=/a', '--data-dir=/b')), pod('etcd', '3.6.5', '--data-dir=/b'));
	});

	it('does not give the value of an earlier key to the one in effect', () => {
		assert.equal(
			fixed(etcdFile('snapshot-count: "100"', 'snapshot-count: 10000'), { etcd: '3.6.5' }),
			etcdFile('snapshot-count: 10000'),
		);
	});

	it('leaves a migration to --migrate, which makes it only for a release that the files agree on', () => {
		const isMigrated = (...versions: string[]) =>
			migrateFiles(
				[joining, ...versions.map(each => cluster(each))].map((text, index) => ({ path: `${index}.yaml`, text })),
				options,
			)[0]?.text !== joining;
		assert.equal(fixed(joining, {}, [cluster('v1.34.3')]), joining);
		assert.ok(isMigrated('v1.34.0', 'v1.34.3'));
		for (const versions of [
			[],
			['v1.30.0', 'v1.30.3'],
			['v1.30.3', 'v1.34.0'],
			['stable'],
			['stable', 'v1.34.0'],
			['${VERSION}'],
		]) {
			assert.ok(!isMigrated(...versions), versions.join());
		}
		assert.equal(migrateFile({ path: 'a.yaml', text: joining }).text, joining);
	});

	it('corrects a flag only for a known release', () => {
		const typo = (tag: string) => pod('etcd', tag, '--snapshot-cuont=10000');
		assert.equal(fixed(typo('3.6.5')), typo('3.6.5').replace('cuont', 'count'));
		assert.equal(fixed(typo('latest')), typo('latest'));
	});

	it('does not activate an argument of K3s that etcd ignores', () => {
		const targets = { kubernetes: '1.34.1', etcd: '3.6.5' };
		const text = 'cluster-init: true\netcd-arg:\n- snapshot-cuont=10000\nkube-apiserver-arg:\n- profilng=false\n';
		assert.equal(fixed(text, targets), text.replace('profilng', 'profiling'));
	});

	const current = cluster('v1.34.3');
	const twice = 'clusterName: a\nclusterName: b\n';
	const left: Record<string, string> = {
		'a release without a patch number': cluster('v1.34'),
		'a subnet as a SAN': `${current}apiServer:\n  certSANs: [172.31.5.0/24]\n`,
		'a misspelled key that is ignored': etcdFile('initial-cluster: a=http://127.0.0.1:2380', 'data-dri: /srv/etcd'),
		'quotes in a value': `${current}apiServer:\n  extraArgs:\n  - name: profiling\n    value: '"false"'\n`,
		'a flag with the opposite meaning': pod('kube-apiserver', 'v1.34.3', '--max-request-timeout=60'),
		'a patch for Kustomize': `${current}${twice}metadata:\n  name: a\n`,
		'a template': `${current}${twice}controlPlaneEndpoint: $ADDRESS\n`,
		'a value with an anchor': `${current}clusterName: &name 1\nimageRepository: *name\n`,
		'an old API version': `${cluster('v1.34.3', 'v1beta3')}apiServer:\n  extraArgs:\n    audit-log-maxage: "30"\n`,
		'arguments as a map': `${current}apiServer:\n  extraArgs:\n    audit-log-maxage: "30"\n`,
		'a comment between two separators': `${current}---\n# Later\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n`,
		'a field that a migration would activate': `${cluster('v1.34.3', 'v1beta3')}proxy:\n  disabled: true\n`,
		'arguments that kubeadm can reorder': `${current}scheduler:\n  extraArgs:\n  - {name: v, value: "4"}\n  - {name: v, value: "2"}\n`,
	};
	for (const [name, text] of Object.entries(left)) {
		it(`leaves the fix to the user for ${name}`, () => {
			const [result] = fixFiles([{ path: 'a.yaml', text }], options);
			assert.equal(result?.file.source.text, text);
			assert.ok(result.left > 0);
			assert.ok(findings(text).every(({ fix }) => !fix?.automatic));
		});
	}

	it('does not drop the value of an argument that is one word', () => {
		const text = `${current}scheduler:\n  extraArgs:\n  - --bind-address=0.0.0.0\n`;
		assert.equal(afterFix(text, 'wrong-type'), text.replace('--bind-address=', 'name: bind-address\n    value: '));
		assert.equal(fixed(text), text);
	});

	it('leaves a hosts file as recovery reads it', () => {
		const text = caseFile('hosts-with-lost-member/input/hosts.json');
		assert.equal(fixed(text, {}, [], 'hosts.json'), text);
		for (const [from, to] of [
			['true', '"yes"'],
			['"cp-2"', '"cp-1"'],
			['"192.0.2.2"', 'true'],
			['"ubuntu" }', '"-o" }'],
		] as const) {
			const broken = text.replace(from, to);
			const [finding, ...more] = findings(broken);
			assert.ok(finding && more.length === 0, broken);
			assert.throws(
				() => parseHostsFile(broken, 'a'),
				({ message }: Error) => message.endsWith(finding.message.replace(/^Host \d/, '')),
			);
		}
	});
});
