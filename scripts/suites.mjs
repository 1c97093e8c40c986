/** The suites of tests, and the sizes that they belong to. */
import { join } from 'node:path';
import { allEtcdVersions, defaultEtcdVersion } from './setup/etcd.mjs';

export const sizes = {
	quick: {
		command: 'npm test',
		content: `types, lint, unit tests, cases and a real etcd ${defaultEtcdVersion}`,
	},
	ci: {
		command: 'npm run test:ci',
		content: 'format, recordings, drills, released data, the safety of plans, and walks in VS Code (root on Debian)',
	},
	integration: {
		command: 'npm run test:integration',
		content: 'all etcd versions, the API server, ssh, the VS Code window, the extension package (root on Debian)',
	},
	release: {
		command: 'npm run test:release',
		content:
			'the slow tests, Wine, kine, the npm package and short runs of the benchmarks, and allows no retry (root on Debian)',
	},
	lab: {
		command: 'npm run test:lab',
		content: 'faults and recovery of a real kubeadm cluster and of Cluster API (root on Debian, cgroup v1)',
	},
};

const bin = path => join('node_modules', ...path.split('/'));

const faultMatrix = 'test/servers/fault-matrix';

const inServers = names => names.map(name => `test/servers/${name}.test.ts`);

const matrixFile = `${faultMatrix}/fault-matrix.test.ts`;
const quickEtcdFiles = inServers(['read-only']);
const liveFiles = inServers(['live-keys', 'live-members', 'operations', 'deleted-secrets', 'live-stats', 'progress']);
const safetyFiles = inServers([
	...['safe-plans', 'safe-plans-damaged', 'safe-plans-empty', 'safe-plans-histories', 'safe-plans-unlisted'],
	...['safe-recovery-api-server', 'safe-recovery-damaged', 'safe-recovery-histories', 'safe-recovery-unread'],
	...['false-removal', 'outdated-plans', 'plan-identity', 'undo-keys'],
]);
const changeFiles = inServers([
	'node-changes',
	'machine-changes',
	'review-edits',
	'guard',
	'fix',
	'put-back',
	'other-cluster',
]);
const layoutFiles = ['test/e2e/layout.test.ts'];
const walkFiles = ['test/e2e/walk.test.ts'];

/** CI runs these files, except for tests with a tag of `test/support/tags.ts`. Larger sizes run only those. */
export const sharedFiles = [matrixFile, ...quickEtcdFiles, ...liveFiles];
export const tagged = '@integration|@release';

const oneEtcd = { etcd: [defaultEtcdVersion] };
const allEtcd = { etcd: allEtcdVersions };
const servers = { ...allEtcd, kubernetes: true, sshd: true, podman: true };
const browser = { vscode: true, chromium: true };
const window = { ...servers, ...browser };

const staticCheck = (size, ...args) => ({ size, args, hasNoTests: true, readsSources: true });

/**
 * Neighbors run beside each other, unless one is `alone`. `atOnce`: how many files of a suite may run together.
 * - `files`: test files or their folders. Each runs in a process of its own, unless the suite is `spread` over one process for each
 *   core, or runs `together` in one. `args`: the script that Node.js runs, which gets the command of the files, if any.
 * - `except`: files of those folders that another suite runs. `containing`: only files with this text.
 * - `only`, `without`: patterns for titles. `needs`: options of `setUp`.
 * - `hasNoTests`: only its exit code counts. `readsSources`: it needs no build.
 * - `independent`: a test gets a new cluster after a failure, so it can be retried without the rest of its file.
 */
export const suites = {
	build: { args: [join('scripts', 'build-once.ts')], alone: true, hasNoTests: true },
	types: staticCheck('quick', bin('typescript-native/bin/tsc'), '-p', '.'),
	'webview-types': staticCheck('quick', bin('typescript-native/bin/tsc'), '-p', join('src', 'webview')),
	lint: staticCheck('quick', bin('eslint/bin/eslint.js'), '.', '--cache', '--cache-location', bin('.cache/eslint')),
	unit: { size: 'quick', files: ['test/unit/**'], without: '@ci', spread: true, readsSources: true },
	etcd: { size: 'quick', files: quickEtcdFiles, without: tagged, needs: oneEtcd },
	format: staticCheck('ci', bin('prettier/bin/prettier.cjs'), '--check', '.', '--cache', '--log-level', 'warn'),
	cycles: staticCheck('ci', bin('dependency-cruiser/bin/dependency-cruiser.mjs'), 'src'),
	generated: staticCheck('ci', join('scripts', 'generate.ts'), '--check'),
	'slow-unit': {
		size: 'ci',
		files: ['test/unit/**'],
		containing: '@ci',
		only: '@ci',
		spread: true,
		readsSources: true,
	},
	corpus: { size: 'ci', files: ['test/corpus'], readsSources: true },
	released: { size: 'ci', files: ['test/released'] },
	'etcd-faults': { size: 'ci', files: [matrixFile], without: tagged, needs: oneEtcd, independent: true },
	live: { size: 'ci', files: liveFiles, without: tagged, needs: oneEtcd, atOnce: 2 },
	safety: { size: 'ci', files: safetyFiles, needs: { ...servers, namespaces: true } },
	// It runs alone for the same reason as `changes`.
	history: {
		size: 'ci',
		files: ['test/drills/history/short.test.ts'],
		needs: { ...allEtcd, namespaces: true, sshd: true, drills: true },
		alone: true,
	},
	walks: { size: 'ci', files: walkFiles, needs: { ...oneEtcd, ...browser }, alone: true },
	busy: {
		size: 'integration',
		files: [
			matrixFile,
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
	e2e: {
		size: 'integration',
		files: ['test/e2e'],
		except: [...walkFiles, ...layoutFiles],
		needs: { ...window, namespaces: true },
		alone: true,
	},
	layout: { size: 'release', files: layoutFiles, needs: { ...window, builtApiServer: true }, alone: true },
	// Each of their hosts has a systemd. Beside other suites, a diagnosis reports the lack of CPU.
	changes: {
		size: 'integration',
		files: [...changeFiles, 'test/drills/history/scenes.test.ts'],
		needs: { ...allEtcd, namespaces: true, sshd: true, drills: true, strace: true },
		atOnce: 1,
		alone: true,
	},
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
		files: ['test/servers/kubeadm', 'test/servers/kubectl-parity', 'test/servers'],
		except: [...safetyFiles, ...changeFiles],
		without: '@alone',
		needs: { ...servers, builtKubernetes: true, diskTools: true, namespaces: true, drills: true },
	},
	desktop: { size: 'integration', files: ['test/desktop'], needs: { ...oneEtcd, vscode: true, boringSsl: true } },
	windows: { size: 'release', files: ['test/windows'], needs: { ...oneEtcd, wine: true } },
	kine: { size: 'release', files: ['test/kine'], needs: { kine: true } },
	fuzz: { size: 'release', files: ['test/fuzz'] },
	benchmarks: {
		size: 'release',
		files: ['test/bench/benchmarks.test.ts'],
		needs: { ...oneEtcd, ...browser, kubernetes: true },
		alone: true,
	},
	// These build again, in this folder.
	package: {
		size: 'integration',
		files: ['test/package/package.test.ts', 'test/package/executables.test.ts'],
		needs: window,
		alone: true,
	},
	cluster: {
		size: 'lab',
		files: ['test/cluster/**'],
		together: true,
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
		files: ['test/drills/kubeadm/upgrade.test.ts'],
		needs: { namespaces: true, sshd: true, drillNodes: true },
		alone: true,
	},
	rollout: {
		size: 'lab',
		files: ['rollout', 'kubespray'].map(name => `test/drills/kubeadm/${name}.test.ts`),
		atOnce: 1,
		needs: { namespaces: true, sshd: true, upgradeNodes: true },
		alone: true,
	},
	'drill-lab': {
		size: 'lab',
		files: ['test/drills/kubeadm/lab.test.ts'],
		needs: { namespaces: true, sshd: true, drillNodes: true },
		alone: true,
	},
	'drill-changes': {
		size: 'lab',
		files: ['node-changes', 'machine-changes', 'changes'].map(name => `test/drills/kubeadm/${name}.test.ts`),
		needs: { namespaces: true, sshd: true, drillNodes: true },
		atOnce: 1,
		alone: true,
	},
	'drill-window': {
		size: 'lab',
		files: ['window', 'rollout-window'].map(name => `test/drills/kubeadm/${name}.test.ts`),
		needs: { namespaces: true, sshd: true, drillNodes: true, ...browser },
		atOnce: 1,
		alone: true,
	},
	'lab-benchmarks': {
		size: 'lab',
		files: ['test/bench/in-lab.test.ts'],
		needs: { namespaces: true, sshd: true, drillNodes: true, cluster: true, strace: true, ...browser },
		alone: true,
	},
	'cluster-api': {
		size: 'lab',
		args: [join('test', 'cluster-api', 'in-own-network.ts')],
		files: ['test/cluster-api/**'],
		together: true,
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
	const included = size === 'release' ? ['quick', 'ci', 'integration', 'release'] : [size];
	const wanted = named.length > 0 ? named : names.filter(name => included.includes(suites[name].size));
	if (wanted.some(name => !suites[name].readsSources)) wanted.push('build');
	return names
		.filter(name => wanted.includes(name))
		.map(name => ({ ...suites[name], name, isRelease: size === 'release' }))
		.map(suite => (suite.size === 'lab' && others.length > 0 ? { ...suite, only: others.join('|') } : suite));
}

/** The options of `setUp` for all of these suites. */
export function needsOf(selected) {
	const all = selected.map(({ needs }) => needs ?? {});
	return Object.assign({}, ...all, { etcd: [...new Set(all.flatMap(({ etcd }) => etcd ?? []))] });
}
