import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Every import of the sources, including dynamic and type imports, as paths from the root. */
const imports = globSync('src/**/*.ts').flatMap(file =>
	[...readFileSync(file, 'utf8').matchAll(/(?:from|import)\s*\(?\s*'(\.[^']+)'/g)].map(([, target]) => ({
		from: file.replaceAll('\\', '/'),
		to: join(dirname(file), target ?? '').replaceAll('\\', '/'),
	})),
);

/** Only these files can change a cluster, and only the executors import them. */
const changing =
	/^src\/operations\/run\/(etcd|ssh|kubernetes|pods)\/(change-keys|changing-calls|client-node|config-executor|executor|member-lock|node-executor|object-executor|reapply|restore-object|serving-executor|snapshot|snapshot-executor|ssh-executor|step-guard)\.ts$/;
const executors = 'src/operations/run/executors.ts';

describe('The plan runner', () => {
	it('is the only importer of code that can change a cluster', () => {
		const unexpected = imports.filter(
			({ from, to }) => changing.test(to) && !changing.test(from) && from !== executors,
		);
		assert.deepEqual(unexpected, []);
		assert.ok(imports.some(({ from, to }) => from === executors && changing.test(to)));
	});

	it('is the only one that opens executors', () => {
		const openers = imports.filter(({ to }) => to === executors).map(({ from }) => from);
		assert.deepEqual([...new Set(openers)], ['src/operations/run/execute-plan.ts']);
	});

	it('has the only list of calls that are not read-only; clients refuse others than those in their lists', () => {
		const naming = globSync('src/**/*.ts').filter(file => /'\/[a-z]+pb\.\w+\//.test(readFileSync(file, 'utf8')));
		assert.deepEqual(naming.map(file => file.replaceAll('\\', '/')).sort(), [
			'src/etcd/client/calls.ts',
			'src/etcd/client/live-paths.ts',
			'src/operations/run/etcd/changing-calls.ts',
		]);
	});
});
