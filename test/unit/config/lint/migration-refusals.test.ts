import assert from 'node:assert/strict';
import { lint } from '../../../../src/config/lint/lint.ts';
import { migrateFile } from '../../../../src/config/lint/migrate.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { options } from '../lint-of.ts';

const head =
	'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.3\napiServer:\n  extraArgs:\n';
const condition = '{% if quiet %}\n    profiling: "false"\n{% endif %}\n';
const withTabs = `${head}    v: "2"\nEOF`.replace(/^/gm, '\t');

describe('a migration that is refused', () => {
	for (const [path, text] of [
		['kubeadm.yaml.j2', `${head}    v: "2"\n${condition}`],
		['init.sh', `#!/bin/sh\ncat > /root/k.yaml <<-EOF\n${withTabs}\nkubeadm init --config /root/k.yaml\n`],
	]) {
		it(`names the line of ${path} that prevents it, also in the marker`, () => {
			const { refusals } = migrateFile({ path, text });
			assert.match(refusals.join(), /line 7\b/);
			const [finding] = findingsOf(lint([{ path, text }], options).report);
			assert.ok(finding.remedy.endsWith(refusals[0]), finding.remedy);
		});
	}

	it('leaves all documents of a here-document if one of them cannot be read', () => {
		const init =
			'apiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\nnodeRegistration:\n  kubeletExtraArgs:\n';
		const text = `#!/bin/sh\ncat > /root/k.yaml <<EOF\n${head}    v: "2"\n---\n${init}    node-labels: a=b,\\\nc=d\nEOF\nkubeadm init --config /root/k.yaml\n`;
		const migrated = migrateFile({ path: 'init.sh', text });
		assert.deepEqual([migrated.text, migrated.isRefused], [text, true]);
		assert.match(migrated.refusals.join(), /line 10\b/);
	});

	it('names the line of an API version that is a variable', () => {
		for (const api of ['kubeadm.k8s.io/{{ api | default("v1beta3") }}', '{{ api }}']) {
			const text = head.replace('kubeadm.k8s.io/v1beta3', api);
			const migrated = migrateFile({ path: 'k.yaml.j2', text });
			assert.deepEqual([migrated.text, migrated.isRefused], [text, true]);
			assert.match(migrated.refusals.join(), /line 1\b/);
		}
	});

	it('names the line of a field that is not known', () => {
		assert.match(migrateFile({ path: 'k.yaml.j2', text: head + condition }).refusals.join(), /^Line 5: /);
	});
});
