import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const text = (file: string) => readFileSync(join(root, file), 'utf8');

/** A checkout with its packages, but without a build. `test/package` starts from a fresh clone. */
function makeCheckout(folder: string): string {
	const checkout = join(folder, 'checkout');
	for (const each of ['src', 'l10n', 'schemas', 'scripts', 'package.json', 'tsconfig.json']) {
		cpSync(join(root, each), join(checkout, each), { recursive: true });
	}
	symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'), 'junction');
	return checkout;
}

const unrelated: Readonly<Record<string, string>> = {
	'web/tsconfig.json': '{\n// For the etcd dashboard\n}\n',
	'web/empty.json': '',
	'web/vault.yml': '$ANSIBLE_VAULT;1.1;AES256\n3132\n',
	'web/values.yaml': 'replicas: 2\n',
};

describe('Lint in CI', function () {
	this.timeout(120_000);
	const folder = makeTempDir('ci');
	const workspace = join(folder, 'workspace');
	let checkout = '';
	before(function () {
		if (process.platform === 'win32') {
			// Both run a POSIX shell script.
			this.skip();
		}
		checkout = makeCheckout(folder);
		mkdirSync(workspace);
		const fixture = (name: string) => text(`test/fixtures/config/${name}.yaml`);
		writeFileSync(join(workspace, 'bad file.yaml'), fixture('advertise-address-invalid'));
		mkdirSync(join(workspace, 'web'));
		Object.entries(unrelated).forEach(([path, content]) => writeFileSync(join(workspace, path), content));
		writeFileSync(join(workspace, 'quota.yaml'), fixture('etcd-quota-doubtful'));
	});
	after(() => removeTempDir(folder));

	const run = (script: string, env: NodeJS.ProcessEnv = {}) => {
		const { PATH } = process.env;
		return spawnSync('bash', ['--norc', '-ec', script], { cwd: workspace, env: { PATH, ...env }, encoding: 'utf8' });
	};

	/** Runs the shell steps of the action as GitHub does, with its expressions replaced. */
	function runAction(given: Readonly<Record<string, string>>) {
		const { inputs, runs } = parse(text('action.yml'));
		const [{ run: script, env }] = runs.steps.filter((step: { run?: string }) => step.run !== undefined);
		const valueOf = (name: string): string =>
			name === 'github.action_path' ? checkout : (given[name.slice(7)] ?? inputs[name.slice(7)].default);
		const replaced = Object.entries<string>(env).map(([key, value]) => [
			key,
			value.replace(/\$\{\{ (\S+) \}\}/g, (_, name: string) => valueOf(name)),
		]);
		return run(script, Object.fromEntries(replaced));
	}

	it('fails the action and annotates the lines with problems', () => {
		const { status, stdout, stderr } = runAction({ paths: 'quota.yaml\n.' });
		assert.equal(stderr, '');
		assert.equal(status, 1);
		const [command = '', ...lines] = stdout.split('\n');
		const matchers = JSON.parse(readFileSync(command.replace('::add-matcher::', ''), 'utf8')).problemMatcher;
		const { regexp, file, line, severity } = matchers[0].pattern[0];
		const found = lines.flatMap(each => {
			const match = new RegExp(regexp).exec(each);
			return match ? [[match[file], match[line], match[severity]]] : [];
		});
		assert.deepEqual(found, [
			['bad file.yaml', '4', 'error'],
			['quota.yaml', '8', 'warning'],
		]);
	});

	it('passes the action if the files with problems are excluded', () => {
		const { status, stdout } = runAction({ exclude: 'bad* other' });
		assert.match(stdout, /^quota\.yaml:8/m);
		assert.equal(status, 0);
	});

	it('passes the action if problems should only be shown', () => {
		assert.equal(runAction({ paths: '.', 'fail-on': 'never' }).status, 0);
	});

	it('passes the action and the hook on files of other programs', () => {
		const paths = Object.keys(unrelated).join(' ');
		const [{ entry }] = parse(text('.pre-commit-hooks.yaml'));
		assert.equal(runAction({ paths: 'web' }).status, 0);
		assert.equal(runAction({ paths }).status, 0);
		assert.equal(run(`'${checkout}'/${entry} ${paths}`).status, 0);
	});

	it('passes a local hook without options on such files, by the variable that pre-commit sets', () => {
		const command = `'${checkout}'/scripts/quorum.sh lint ${Object.keys(unrelated).join(' ')}`;
		assert.equal(run(command, { PRE_COMMIT: '1' }).status, 0);
		assert.equal(run(command).status, 2);
	});

	it('runs as a pre-commit hook on the files that it selects', () => {
		const [{ entry, files, language }] = parse(text('.pre-commit-hooks.yaml'));
		assert.equal(language, 'script');
		const changed = ['bad file.yaml', 'main.go', 'etcd.service'].filter(name => new RegExp(files).test(name));
		assert.deepEqual(changed, ['bad file.yaml', 'etcd.service']);
		const { status, stdout } = run(`'${checkout}'/${entry} 'bad file.yaml'`);
		assert.equal(status, 1);
		assert.match(stdout, /^bad file\.yaml:4:21: error: /);
	});
});
