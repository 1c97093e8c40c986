import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { bootNodes, installCluster } from '../test/drills/kubeadm/cluster.ts';
import { Machines } from '../test/drills/machines.ts';
import { findNode } from '../test/drills/quorum.ts';
import { sized } from './size.ts';

/**
 * The processor time and the programs of the scripts that read a control plane, which are the same over ssh.
 * `node bench/host-read.ts [CHECKOUT]` compares them with those of another checkout. Needs root and strace.
 */
const rounds = sized(9, 1);
const checkouts = [...process.argv.slice(2), join(import.meta.dirname, '..')].map(path => resolve(path));

/** Runs on the node, and prints the seconds of its children. Source: proc_pid_stat(5), the fields cutime and cstime. */
const probe = String.raw`
	import { readFileSync } from 'node:fs';
	import { readHostState } from './src/host/node/read-state.ts';
	import { localShell } from './src/host/node/shell.ts';
	const { components } = await readHostState(localShell('localhost', AbortSignal.timeout(60_000)), { timeoutMs: 20_000 });
	if (!components.some(({ component }) => component === 'etcd')) throw new Error('This is no control plane.');
	const fields = readFileSync('/proc/self/stat', 'utf8').replace(/^.*\) /, '').split(' ');
	console.log((Number(fields[13]) + Number(fields[14])) / 100);
	process.exit(0);`;

/** For the libraries that are CommonJS. */
const banner = { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" };

const machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
try {
	const { hosts } = await installCluster(await bootNodes(machines, 1));
	const [node] = hosts;
	if (!node) throw new Error('The lab has no node.');
	const builds = checkouts.map((resolveDir, index) => {
		const outfile = join(machines.dir, `probe-${index}.mjs`);
		buildSync({
			stdin: { contents: probe, resolveDir },
			outfile,
			bundle: true,
			platform: 'node',
			format: 'esm',
			mainFields: ['module', 'main'],
			banner,
		});
		return { resolveDir, command: `${findNode()} ${outfile}`, seconds: [] as number[] };
	});
	for (let round = 0; round < rounds; round++) {
		for (const { command, seconds } of builds) seconds.push(Number(await node.run(command)));
	}
	// The node lacks strace.
	await machines.run(
		`cp /usr/bin/strace $(ldd /usr/bin/strace | grep -oE '/\\S*lib(unwind|lzma|dw|elf)\\S*') ${machines.dir}`,
	);
	const strace = `LD_LIBRARY_PATH=${machines.dir} ${machines.dir}/strace -E LD_LIBRARY_PATH`;
	for (const { resolveDir, command, seconds } of builds) {
		const trace = join(machines.dir, 'trace');
		await node.run(`${strace} -f -z -e trace=execve -o ${trace} ${command}`);
		const programs = readFileSync(trace, 'utf8').split('execve(').length - 1;
		const median = seconds.sort((a, b) => a - b)[Math.floor(rounds / 2)] ?? NaN;
		console.log(`${resolveDir}: ${median.toFixed(2)} s of processor time, ${programs} programs`);
	}
} finally {
	await machines.close();
}
