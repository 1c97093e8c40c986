import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { readsMetric } from '../../../src/etcd/analysis/metrics.ts';

describe('etcd metrics', () => {
	it('are kept by the parser if a check uses them', () => {
		// One file reads the metrics of the API server.
		const files = globSync('src/etcd/{checks,causes,steps,analysis}/**/*.ts').filter(
			file => !/\/(?:metrics|load-by-resource)\.ts$/.test(file),
		);
		const dropped = files.flatMap(file => {
			const names = readFileSync(file, 'utf8').matchAll(/'((?:etcd|grpc_server|process|os)_[a-z_]+[a-z])'/g);
			return [...names].flatMap(([, name = '']) => (readsMetric(name) ? [] : [`${file}: ${name}`]));
		});
		assert.ok(files.length > 50);
		assert.deepEqual(dropped, [], 'Add them to metricFamilies.');
	});
});
