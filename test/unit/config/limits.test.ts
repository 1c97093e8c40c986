import assert from 'node:assert/strict';
import { defaultSettings } from '../../../src/engine/check.ts';
import { lint } from '../../../src/config/lint/lint.ts';

const kubeadm = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';

describe('Aliases', () => {
	const bomb = (levels: number) =>
		Array.from({ length: levels }, (_, level) => {
			const inner = Array.from({ length: 9 }, (_, key) => `k${key}: ${level === 0 ? 'v' : `*a${level - 1}`}`);
			return `a${level}: &a${level} { ${inner.join(', ')} }`;
		}).join('\n');
	const problems = (yaml: string) =>
		lint([{ path: 'a.yaml', text: kubeadm + yaml }], { settings: defaultSettings, targets: {}, now: 0 }).report.notes;

	it('are rejected with a message if they expand to billions of values', () => {
		assert.match(problems(bomb(10)).join('\n'), /a\.yaml.*aliases stand for more than 10000 values/);
	});

	it('are resolved in normal files', () => {
		assert.doesNotMatch(problems(bomb(3)).join('\n'), /aliases/);
	});
});
