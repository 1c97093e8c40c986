/** The suites of tests, and the three sizes that they belong to. */
import { join } from 'node:path';
import { allEtcdVersions, defaultEtcdVersion } from './setup/etcd.mjs';
import { root } from './setup/paths.mjs';

export const sizes = {
	quick: {
		command: 'npm test',
		content: `types, lint, unit tests, cases, recordings, released data, real etcd ${defaultEtcdVersion}`,
	},
	integration: {
		command: 'npm run test:integration',
		content: 'all etcd versions, the API server, ssh, the VS Code window, Wine, the packages (root on Debian)',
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
		'--require',
		'./test/support/fail-on-bugs.ts',
		...args,
	];
}

/** For tests that get a new cluster after a failure, so that one can be retried without the rest of its file. */
const mochaWithRetry = (...args) => mocha(...args, '--retries', '1');

const faultMatrix = 'test/servers/fault-matrix/**/*.test.ts';

/** These tests need or use all cores, so nothing runs in parallel with them. */
const busy = 'the machine is busy|1,500 puts';

/** `@integration` in a title marks a test that needs root, a second etcd version, or an idle machine. */
const quickOnly = ['--grep', '@integration', '--invert'];

const etcdFiles = [
	'operations',
	'live-keys',
	'read-only',
	'deleted-secrets',
	'live-members',
	'live-stats',
	'progress',
].map(name => `test/servers/${name}.test.ts`);

const oneEtcd = { etcd: [defaultEtcdVersion] };
const allEtcd = { etcd: allEtcdVersions };
const servers = { ...allEtcd, kubernetes: true, sshd: true };
const window = { ...servers, vscode: true, chromium: true };

/**
 * In order of execution. `args`: those of Node.js; `needs`: options of `setUp`; `beside`: runs in parallel with that suite,
 * which mostly waits. Suites beside the same one run in order.
 */
export const suites = {
	check: { size: 'quick', args: ['--run', 'check'] },
	build: { args: ['--run', 'build'] },
	'etcd-faults': {
		size: 'quick',
		args: mochaWithRetry(...quickOnly, 'test/servers/fault-matrix/fault-matrix.test.ts'),
		needs: oneEtcd,
	},
	released: { size: 'quick', args: mocha('test/released/*.test.ts'), beside: 'etcd-faults' },
	etcd: { size: 'quick', args: mocha(...quickOnly, ...etcdFiles), needs: oneEtcd, beside: 'etcd-faults' },
	busy: { size: 'integration', args: mochaWithRetry('--grep', busy, faultMatrix), needs: allEtcd },
	servers: {
		size: 'integration',
		args: mocha('--ignore', faultMatrix, 'test/servers/**/*.test.ts'),
		needs: { ...servers, diskTools: true, namespaces: true },
	},
	faults: {
		size: 'integration',
		args: mochaWithRetry('--grep', busy, '--invert', faultMatrix),
		needs: { ...allEtcd, strace: true, namespaces: true },
		beside: 'servers',
	},
	e2e: {
		size: 'integration',
		args: mocha('test/e2e/**/*.test.ts'),
		needs: { ...window, namespaces: true },
		beside: 'servers',
	},
	extension: { size: 'integration', args: [join('test', 'harness', 'run-extension.ts')], needs: window },
	fuzz: { size: 'integration', args: mocha('test/fuzz/**/*.test.ts'), beside: 'extension' },
	windows: { size: 'integration', args: mocha('test/windows/*.test.ts'), needs: { wine: true }, beside: 'extension' },
	// Builds again, so nothing runs in parallel with it.
	package: { size: 'integration', args: mocha('test/package/**/*.test.ts'), needs: window },
	cluster: {
		size: 'lab',
		args: mocha('test/cluster/**/*.test.ts'),
		needs: { etcd: [defaultEtcdVersion, '3.7'], cluster: true, strace: true },
	},
	'cluster-api': {
		size: 'lab',
		args: [join('test', 'cluster-api', 'in-own-network.ts'), ...mocha('test/cluster-api/**/*.test.ts')],
		needs: { ...oneEtcd, namespaces: true, clusterApi: true },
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
	const wanted = named.length > 0 ? named : names.filter(name => suites[name].size === size);
	// The other suites test what was built.
	if (wanted.some(name => name !== 'check')) wanted.push('build');
	const filter = others.length > 0 ? ['--grep', others.join('|')] : [];
	return names
		.filter(name => wanted.includes(name))
		.map(name => ({ ...suites[name], name }))
		.map(suite => (suite.size === 'lab' ? { ...suite, args: [...suite.args, ...filter] } : suite));
}

/** The options of `setUp` for all of these suites. */
export function needsOf(selected) {
	const all = selected.map(({ needs }) => needs ?? {});
	return Object.assign({}, ...all, { etcd: [...new Set(all.flatMap(({ etcd }) => etcd ?? []))] });
}
