/** Installs what the drills need, builds, and runs them. `test/README.md` describes them. */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { setUp } from './setup/index.mjs';
import { runNode } from './setup/node-modules.mjs';

const usage = `npm run drill -- --lab etcd|kubeadm --seed N --count N [--exam] [--cure] [--lanes N]
npm run drill -- --lab etcd|kubeadm --replay [--seed N] [--exam]
npm run drill -- --lab etcd --history --seed N --count N [--lanes N]
npm run drill -- --lab etcd --history --only NAME
npm run drill -- --show NAME`;

/** The options of `setUp` for each lab. */
const needs = {
	etcd: { etcd: ['3.4', '3.5', '3.6', '3.7'], namespaces: true, sshd: true, drills: true },
	kubeadm: { namespaces: true, sshd: true, drillNodes: true },
};

function readOptions() {
	const [text, flag] = [{ type: 'string' }, { type: 'boolean', default: false }];
	const { values } = parseArgs({
		options: {
			lab: text,
			seed: text,
			count: text,
			lanes: text,
			show: text,
			only: text,
			exam: flag,
			cure: flag,
			replay: flag,
			history: flag,
		},
	});
	const readNumber = (name, least) => {
		const value = values[name];
		if (value === undefined) return undefined;
		if (!/^\d{1,6}$/.test(value) || Number(value) < least)
			throw new Error(`--${name} takes a whole number from ${least}.`);
		return Number(value);
	};
	const options = {
		...values,
		seed: readNumber('seed', 0),
		count: readNumber('count', 1),
		// With more, labs starve each other, and their reports say so.
		lanes: readNumber('lanes', 1) ?? availableParallelism(),
	};
	if (options.show !== undefined) {
		if (options.exam) throw new Error('The reports of the exam are not shown.');
		return { ...options, history: options.show.startsWith('history-') };
	}
	if (!Object.hasOwn(needs, options.lab ?? '')) throw new Error(`--lab takes ${Object.keys(needs).join(' or ')}.`);
	if (options.history && (options.lab !== 'etcd' || options.exam || options.cure || options.replay)) {
		throw new Error('--history needs --lab etcd, and does not go with --exam, --cure or --replay.');
	}
	if (options.only !== undefined) {
		if (options.history && /^history-\d+-\d{3,}$/.test(options.only)) return options;
		throw new Error('--only needs --history, and takes a name such as history-1-007.');
	}
	if (!options.replay && (options.seed === undefined || options.count === undefined)) {
		throw new Error('A run needs --seed and --count.');
	}
	return options;
}

let options;
try {
	options = readOptions();
} catch (error) {
	console.error(`${error.message}\n\n${usage}`);
	process.exit(2);
}
const isLive = !options.replay && options.show === undefined;
try {
	await setUp(isLive ? needs[options.lab] : {});
} catch (error) {
	console.error(`\n${error.message}\nNo drill ran.`);
	process.exit(1);
}
const built = isLive ? await runNode([join('scripts', 'build-once.ts')]) : 0;
const main = [
	'--require',
	'./test/support/compile-cache.ts',
	join('test', 'drills', options.history ? 'history' : '', 'main.ts'),
	JSON.stringify(options),
];
process.exitCode = built || (await runNode(main));
