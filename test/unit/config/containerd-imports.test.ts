import assert from 'node:assert/strict';
import { lint } from '../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { options } from './lint-of.ts';

const cri = 'plugins."io.containerd.grpc.v1.cri"';
const runc = (isSystemd: boolean) =>
	`[${cri}.containerd.runtimes.runc]\nruntime_type = "io.containerd.runc.v2"\noptions.SystemdCgroup = ${isSystemd}\n`;
const main = 'version = 2\nimports = ["/etc/containerd/conf.d/*.toml"]\n';
const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\ncgroupDriver: systemd\n';

function found(check: string, files: Record<string, string>, root = 'cp1:/etc/containerd/'): string[] {
	const sources = Object.entries(files).map(([name, text]) => ({ path: root + name, text }));
	return findingsOf(lint([...sources, { path: 'kubelet.yaml', text: kubelet }], options).report)
		.filter(each => each.check === `config/containerd-${check}`)
		.map(({ severity, location }) => `${severity} ${location?.file.slice(root.length)}:${location?.line}`);
}

describe('Lint of the files that containerd imports', () => {
	it('judges the cgroup driver in the file that wins', () => {
		for (const root of ['cp1:/etc/containerd/', '/repository/node/', 'C:\\node\\']) {
			const judge = (first: boolean, second: boolean) =>
				found('cgroup-driver-differs', { 'config.toml': main + runc(first), 'conf.d/a.toml': runc(second) }, root);
			assert.deepEqual([judge(false, true), judge(true, false)], [[], ['warning conf.d/a.toml:3']], root);
		}
	});

	it('finds registries that conflict only when containerd 2 merges the files', () => {
		const files = {
			'config.toml': `${main}[${cri}.registry]\nconfig_path = "/etc/containerd/certs.d"\n`,
			'conf.d/mirror.toml': `[${cri}.registry.mirrors."docker.io"]\nendpoint = ["https://mirror.example.com"]\n`,
		};
		assert.deepEqual(found('registry-conflict', files), ['warning conf.d/mirror.toml:1']);
	});

	it('finds no conflict in a setting that an imported file takes back', () => {
		const both = `${main}[${cri}.registry]\nconfig_path = "/certs.d"\nmirrors."docker.io".endpoint = ["https://a"]\n`;
		assert.deepEqual(found('registry-conflict', { 'config.toml': both }), ['error config.toml:5']);
		const files = { 'config.toml': both, 'conf.d/a.toml': `[${cri}.registry]\nconfig_path = ""\n` };
		assert.deepEqual(found('registry-conflict', files), []);
	});
});
