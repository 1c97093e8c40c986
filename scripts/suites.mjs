/** The suites of tests, and the sizes that they belong to. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { allEtcdVersions, defaultEtcdVersion } from './setup/etcd.mjs';
import { root } from './setup/paths.mjs';

export const sizes = {
	quick: {
		command: 'npm test',
		content: `types, lint, unit tests, cases, recordings, released data, real etcd ${defaultEtcdVersion}`,
	},
	integration: {
		command: 'npm run test:integration',
		content: 'all etcd versions, the API server, ssh, the VS Code window, the extension package (root on Debian)',
	},
	release: {
		command: 'npm run test:release',
		content: 'the slow tests that CI leaves out, Wine, kine and the npm package, and allows no retry (root on Debian)',
	},
	lab: {
		command: 'npm run test:lab',
		content: 'faults and recovery of a real kubeadm cluster and of Cluster API (root on Debian, cgroup v1)',
	},
};

function mocha(...args) {
	const reporter = join('test', 'support', 'reporter.ts');
	const flags = ['--no-config', '--extension', 'ts', '--forbid-only', '--timeout', '60000', '--reporter', reporter];
	return [
		join(root, 'node_modules', 'mocha', 'bin', 'mocha.js'),
		...flags,
		...['compile-cache.ts', 'fail-on-bugs.ts'].flatMap(name => ['--require', `./test/support/${name}`]),
		...args,
	];
}

const faultMatrix = 'test/servers/fault-matrix';

/** `npm test` runs these files, except for tests with a tag of `test/support/tags.ts`. Larger sizes run only those. */
const quickMatrix = `${faultMatrix}/fault-matrix.test.ts`;
const etcdFiles = [
	'live-keys',
	'live-members',
	'operations',
	'read-only',
	'deleted-secrets',
	'live-stats',
	'progress',
].map(name => `test/servers/${name}.test.ts`);
export const quickFiles = [quickMatrix, ...etcdFiles];
const tagged = '@integration|@release';

const oneEtcd = { etcd: [defaultEtcdVersion] };
const allEtcd = { etcd: allEtcdVersions };
const servers = { ...allEtcd, kubernetes: true, sshd: true };
const window = { ...servers, vscode: true, chromium: true };

/**
 * In order of start, long ones first, so that no lane is left to finish alone.
 * - `files`: files or their folders. Each runs in a process of its own; otherwise `args` are those of the one process of Node.js.
 * - `only`, `without`: patterns for titles. `needs`: options of `setUp`.
 * - `alone`: nothing runs beside it. `atOnce`: how many of its files may run together.
 * - `hasNoTests`: only its exit code counts.
 * - `independent`: a test gets a new cluster after a failure, so it can be retried without the rest of its file.
 */
export const suites = {
	unit: { size: 'quick', args: [join('scripts', 'check.ts'), 'unit'], alone: true },
	build: { args: [join('scripts', 'build-once.ts')], alone: true, hasNoTests: true },
	static: { size: 'quick', args: [join('scripts', 'check.ts'), 'static'], hasNoTests: true },
	'etcd-faults': { size: 'quick', files: [quickMatrix], without: tagged, needs: oneEtcd, independent: true },
	etcd: { size: 'quick', files: etcdFiles, without: tagged, needs: oneEtcd, atOnce: 2 },
	released: { size: 'quick', args: mocha('test/released/*.test.ts') },
	busy: {
		size: 'integration',
		files: [
			quickMatrix,
			...['incidents', 'sign-in-storm'].map(name => `${faultMatrix}/${name}.test.ts`),
			...['metrics', 'followed-routes', 'host-connections'].map(name => `test/servers/${name}.test.ts`),
		],
		only: '@alone',
		needs: allEtcd,
		independent: true,
		alone: true,
	},
	// Each step of these two waits for the browser. Beside other suites on two cores, it takes five times as long and misses its time limits.
	extension: { size: 'integration', args: [join('test', 'harness', 'run-extension.ts')], needs: window, alone: true },
	e2e: { size: 'integration', files: ['test/e2e'], needs: { ...window, namespaces: true }, alone: true },
	faults: {
		size: 'integration',
		files: [faultMatrix],
		without: '@alone',
		needs: { ...allEtcd, strace: true, namespaces: true },
		independent: true,
		atOnce: 2,
	},
	install: { size: 'release', files: ['test/package/install.test.ts'], needs: servers },
	servers: {
		size: 'integration',
		files: ['test/servers/recovery.test.ts', 'test/servers/kubeadm', 'test/servers/kubectl-parity', 'test/servers'],
		without: '@alone',
		needs: { ...servers, diskTools: true, namespaces: true, drills: true },
	},
	windows: { size: 'release', files: ['test/windows'], needs: { wine: true } },
	kine: { size: 'release', files: ['test/kine'], needs: { kine: true } },
	'slow-unit': { size: 'release', args: mocha('test/unit/**/*.test.ts'), only: '@release$' },
	fuzz: { size: 'release', files: ['test/fuzz'] },
	// These build again, in this folder.
	package: {
		size: 'integration',
		files: ['test/package/package.test.ts', 'test/package/executables.test.ts'],
		needs: window,
		alone: true,
	},
	cluster: {
		size: 'lab',
		args: mocha('test/cluster/**/*.test.ts'),
		needs: {
			etcd: [defaultEtcdVersion, '3.7'],
			cluster: true,
			strace: true,
			kubernetes: true,
			vscode: true,
			chromium: true,
		},
		alone: true,
	},
	upgrade: {
		size: 'lab',
		args: mocha('test/drills/kubeadm/upgrade.test.ts'),
		needs: { namespaces: true, sshd: true, drillNodes: true },
		alone: true,
	},
	'drill-lab': {
		size: 'lab',
		args: mocha('test/drills/kubeadm/lab.test.ts'),
		needs: { namespaces: true, sshd: true, drillNodes: true },
		alone: true,
	},
	'cluster-api': {
		size: 'lab',
		args: [join('test', 'cluster-api', 'in-own-network.ts'), ...mocha('test/cluster-api/**/*.test.ts')],
		needs: { ...oneEtcd, namespaces: true, clusterApi: true },
		alone: true,
	},
};

/** The suites to run: those that `words` name, else all of the size. In the lab, other words select tests by title, by default of `cluster`. */
export function selectSuites(size, words) {
	const names = Object.keys(suites);
	const named = words.filter(word => names.includes(word));
	const others = words.filter(word => !names.includes(word));
	if (others.length > 0 && size !== 'lab') {
		throw new Error(`No suite ${others.join(', ')}; there are ${names.join(', ')}.`);
	}
	if (others.length > 0 && named.length === 0) named.push('cluster');
	const included = size === 'release' ? ['quick', 'integration', 'release'] : [size];
	const wanted = named.length > 0 ? named : names.filter(name => included.includes(suites[name].size));
	// The other suites test what was built.
	if (wanted.some(name => !['unit', 'static'].includes(name))) wanted.push('build');
	return names
		.filter(name => wanted.includes(name))
		.map(name => ({ ...suites[name], name, isRelease: size === 'release' }))
		.map(suite => (suite.size === 'lab' && others.length > 0 ? { ...suite, only: others.join('|') } : suite));
}

/** A folder stands for the test files in it. Node.js 20 has no glob. */
function listFiles(path) {
	if (path.endsWith('.test.ts')) return [path];
	const names = readdirSync(join(root, path)).filter(name => name.endsWith('.test.ts'));
	return names.sort().map(name => `${path}/${name}`);
}

/** The pattern for the titles that a suite runs of a file. */
function titlePattern({ size, only, without, isRelease }, file) {
	const required = [only, size !== 'quick' && quickFiles.includes(file) && tagged].filter(Boolean);
	const excluded = [without, !isRelease && '@release'].filter(Boolean);
	return `^${required.map(each => `(?=.*(?:${each}))`).join('')}${excluded.map(each => `(?!.*(?:${each}))`).join('')}`;
}

/** Whether all tests of a file are in blocks with this tag. Loading it only to find no test takes a second or two. */
function hasOnlyTagged(file, tag) {
	const statements = readFileSync(resolve(root, file), 'utf8').match(/^(?:for |if |await |\w+\().*/gm) ?? [];
	return statements.length > 0 && statements.every(line => line.startsWith('describe(') && line.includes(tag));
}

/** The processes that run these suites. */
export function listJobs(selected) {
	return selected.flatMap(suite => {
		if (suite.files === undefined) {
			const grep = suite.only === undefined ? undefined : titlePattern(suite);
			return [{ suite, name: suite.name, args: suite.args, grep }];
		}
		const all = [...new Set(suite.files.flatMap(listFiles))];
		const files = all.filter(file => suite.isRelease || !hasOnlyTagged(file, '@release'));
		return files.map(file => ({ suite, name: file, args: mocha(file), grep: titlePattern(suite, file) }));
	});
}

/** The options of `setUp` for all of these suites. */
export function needsOf(selected) {
	const all = selected.map(({ needs }) => needs ?? {});
	return Object.assign({}, ...all, { etcd: [...new Set(all.flatMap(({ etcd }) => etcd ?? []))] });
}
