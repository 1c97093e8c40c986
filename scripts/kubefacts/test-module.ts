import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../setup/exec.mjs';
import { ensureGo } from '../setup/go.mjs';
import { pinnedVersion } from '../setup/go-build.mjs';
import { root } from '../setup/paths.mjs';

/**
 * Writes `test/servers/go/kubernetes-1.N`, from which `ensureKubernetes` builds kubeadm. `sources` has the module
 * `k8s.io/kubernetes`. Its staging modules are only usable through `replace`. A module that the tests already have stays as it is.
 */
export async function pinTestModule(minor: number, patch: number, sources: string): Promise<void> {
	const name = `kubernetes-1.${minor}`;
	const folder = join(root, 'test', 'servers', 'go', name);
	if (pinnedVersion(name, 'k8s.io/kubernetes') !== undefined && existsSync(join(folder, 'go.sum'))) {
		return;
	}
	const upstream = readFileSync(join(sources, 'go.mod'), 'utf8');
	const staging = [...upstream.matchAll(/^\s*(k8s\.io\/\S+) => \.\/staging/gm)];
	const lines = [
		`module quorum.test/${name}`,
		/^go .*/m.exec(upstream)?.[0],
		`require k8s.io/kubernetes v1.${minor}.${patch}`,
		`replace (\n${staging.map(([, path]) => `\t${path} => ${path} v0.${minor}.${patch}\n`).join('')})`,
		'tool k8s.io/kubernetes/cmd/kubeadm',
	];
	mkdirSync(folder, { recursive: true });
	writeFileSync(join(folder, 'go.mod'), `${lines.join('\n\n')}\n`);
	const { go, env } = await ensureGo();
	await run(go, ['mod', 'tidy'], { cwd: folder, env: { ...env, GOFLAGS: '', GOWORK: 'off' } });
}
