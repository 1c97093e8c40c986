import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import { checkFolders, checkIds, fileOfCheck, isCheckKind, writeCheckLists, type CheckKind } from './check-files.ts';

/**
 * `npm run new-check -- etcd/storage/my-check` creates the check `etcd/my-check` in the topic `storage`, its test, and its
 * fixture. They pass initially: change the fixture to contain the fault, then change the check until the test passes again.
 */
const [, kind = '', topic, name = ''] = /^([^/]+)\/(?:([^/]+)\/)?([^/]+)$/.exec(process.argv[2] ?? '') ?? [];
const id = `${kind}/${name}`;
const kinds = ['etcd', 'config', 'kubernetes', 'cluster-api'] as const;

if (kind === 'host') {
	fail('There is no template for a host check. Copy src/host/checks/swap-on.ts, as CONTRIBUTING.md describes.');
}
if (!kinds.some(each => each === kind) || !isCheckKind(kind) || !/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name)) {
	fail(
		`Usage: npm run new-check -- KIND/TOPIC/NAME, for example etcd/storage/my-check. KIND is one of ${kinds.join(', ')}.`,
	);
}
if (checkIds(kind).includes(id)) {
	fail(`The check ${id} already exists: ${fileOfCheck(id)}`);
}
const checkFile = `${chooseFolder(kind)}/${name}.ts`;
const files = kind === 'etcd' ? etcdFiles() : kind === 'config' ? configFiles() : objectFiles();
const existing = [...files.keys()].filter(path => existsSync(path));
if (existing.length > 0) {
	fail(`${existing.join(', ')} already exists.`);
}
for (const [path, text] of files) {
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(path, text);
	console.log(`Created ${path}`);
}
if (kind === 'kubernetes' || kind === 'cluster-api') {
	addScene();
}
writeCheckLists();
console.log(`Run the test: npm run unit -- ${testFile()}`);
console.log('When the check is finished, run: npm run generate');

function fail(message: string): never {
	console.error(message);
	process.exit(2);
}

/** A new topic needs its folder first, so that a mistyped one is noticed. */
function chooseFolder(kind: CheckKind): string {
	const folder = checkFolders[kind];
	const topics = readdirSync(folder, { withFileTypes: true }).flatMap(each => (each.isDirectory() ? each.name : []));
	if (topics.length === 0) {
		return topic === undefined ? folder : fail(`The checks of ${kind} have no topics. Use ${id}.`);
	}
	return topic !== undefined && topics.includes(topic)
		? `${folder}/${topic}`
		: fail(`Use ${kind}/TOPIC/${name}. TOPIC is a folder in ${folder}: ${topics.join(', ')}.`);
}

/** The path by which the new check imports a file of src. */
function importPath(path: string): string {
	return posix.relative(dirname(checkFile), `src/${path}`);
}

function testFile(): string {
	const tests: Partial<Record<CheckKind, string>> = {
		etcd: `test/unit/etcd/checks/${name}.test.ts`,
		config: 'test/unit/config/fixtures.test.ts',
	};
	return (isCheckKind(kind) && tests[kind]) || 'test/unit/kubernetes/checks/scenes.test.ts';
}

function etcdFiles(): ReadonlyMap<string, string> {
	return new Map([
		[
			checkFile,
			`import { check } from '${importPath('engine/check.ts')}';
import { answered, labelOf, subjectOf } from '${importPath('model/reply.ts')}';
import { t } from '${importPath('base/localize.ts')}';

/** Why it matters: what happens if nobody acts. */
export default check({
	id: '${id}',
	title: 'State that is wrong',
	remedy: 'What to do about it.',
	severity: 'warning',
	needs: ['statuses'],
	*run({ statuses }) {
		for (const reply of yield* answered(statuses, 'statuses')) {
			if (reply.answer.version === '0.0.0') {
				const { version } = reply.answer;
				const message = t('{0} runs etcd {1}.', labelOf(reply), version);
				yield { message, subject: subjectOf(reply), data: { version } };
			}
		}
	},
});
`,
		],
		[
			testFile(),
			`import assert from 'node:assert/strict';
import check from '../../../../${checkFile}';
import status from '../../../fixtures/etcd/${name}.json' with { type: 'json' };
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('${id}', () => {
	const healthy = each(i => statusOf(i));

	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports the version', () => {
		const statuses = except(healthy, 1, answering(1, statusOf(1, status)));
		assert.deepEqual(onlyFinding(check, factsOf({ statuses })).data, { version: '0.0.0' });
	});

	it('is unknown if a member does not respond', () => {
		const statuses = except(healthy, 1, silent(1, 'tcp', 'refused'));
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});
});
`,
		],
		[`test/fixtures/etcd/${name}.json`, '{ "version": "0.0.0" }\n'],
	]);
}

function configFiles(): ReadonlyMap<string, string> {
	const bad = `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: example\n`;
	return new Map([
		[
			checkFile,
			`import { configCheck } from '${importPath('config/analysis/config-check.ts')}';
import { problemAt, scalarOf, sitesAt } from '${importPath('config/analysis/config-tree.ts')}';
import { t } from '${importPath('base/localize.ts')}';

/** Why it matters: what happens with such a file. */
export default configCheck({
	id: '${id}',
	title: 'State that is wrong',
	remedy: 'What to write instead.',
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root) {
		for (const site of sitesAt(root, ['clusterName'])) {
			if (scalarOf(site)?.text === 'example') {
				yield problemAt(site, t('The cluster name is an example.'));
			}
		}
	},
});
`,
		],
		[`test/fixtures/config/${name}.yaml`, `${bad}#            ^^^^^^^ warning ${id}\n`],
		[`test/fixtures/config-examples/${name}.yaml`, `# Bad\n${bad}\n# Good\n${bad.replace('example', 'production')}`],
	]);
}

function objectFiles(): ReadonlyMap<string, string> {
	return new Map([
		[
			checkFile,
			`import { check } from '${importPath('engine/check.ts')}';
import { called, fieldAnchor, problemWith } from '${importPath('kubernetes/analysis/problem.ts')}';
import { fieldOf } from '${importPath('model/kubernetes.ts')}';
import { t } from '${importPath('base/localize.ts')}';

/** Why it matters: what happens if nobody acts. */
export default check({
	id: '${id}',
	title: 'State that is wrong',
	remedy: 'What to do about it.',
	severity: 'warning',
	needs: ['nodes'],
	*run({ nodes }) {
		for (const node of nodes.objects) {
			if (fieldOf(node, 'spec', 'providerID') === 'example') {
				yield problemWith(node, t('The provider ID of {0} is an example.', called(node)), {
					anchor: fieldAnchor(node, 'spec', 'providerID'),
				});
			}
		}
	},
});
`,
		],
		[
			`test/scenes/${name}.ts`,
			`import check from '../../${checkFile}';
import { nodeOf } from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

/** Objects on which the check passes, then objects on which it fails, with the expected findings. */
export const ${sceneName()}: Scene = scene(check, [{ nodes: [nodeOf('w-1')] }], {
	name: 'the provider ID is an example',
	given: { nodes: [nodeOf('w-1', { spec: { providerID: 'example' } })] },
	findings: [{ severity: 'warning', message: /w-1/, anchor: 'Node/w-1 spec.providerID' }],
});
`,
		],
	]);
}

function sceneName(): string {
	return `${name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())}Scene`;
}

function addScene(): void {
	const path = 'test/scenes/index.ts';
	const text = readFileSync(path, 'utf8')
		.replace(
			"import type { Scene } from './scene.ts';",
			found => `import { ${sceneName()} } from './${name}.ts';\n${found}`,
		)
		.replace(/\n\];/, `\n\t${sceneName()},\n];`);
	writeFileSync(path, text);
	console.log(`Changed ${path}`);
}
