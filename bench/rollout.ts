import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { bootNodes, installCluster } from '../test/drills/kubeadm/cluster.ts';
import { Machines } from '../test/drills/machines.ts';
import { findQuorum } from '../test/drills/quorum.ts';
import { sized } from './size.ts';

/** Times `quorum apply` on a control plane and a worker, for some changed settings and for ten times as many. Needs root. */
const machines = new Machines({ deadlineSeconds: 400, usesCgroupV1: true });
try {
	const cluster = await installCluster(await bootNodes(machines, 1), { isPlain: true });
	const { metadata } = await cluster.read('/api/v1/namespaces/kube-system');
	const { data } = await cluster.read('/api/v1/namespaces/kube-system/configmaps/kubeadm-config');
	const file = join(machines.dir, 'kubeadm.yaml');
	const apply = async (flags: string, expected: RegExp): Promise<string> => {
		const access = `--timeout=20s --ssh-config=${machines.sshConfig} --ssh cp-1 worker-1`;
		const started = performance.now();
		const output = await machines.run(
			`XDG_STATE_HOME=${machines.dir} ${findQuorum()} apply ${file} ${flags} ${access} 2>&1`,
		);
		assert.match(output, expected);
		return `${((performance.now() - started) / 1000).toFixed(1)} s`;
	};
	for (const count of [5, 50].slice(0, sized(2, 1))) {
		const config = parse(data.ClusterConfiguration);
		const extraEnvs = Array.from({ length: count }, (_, index) => ({ name: `SETTING_${index}`, value: `${count}` }));
		writeFileSync(file, stringify({ ...config, scheduler: { ...config.scheduler, extraEnvs } }));
		const plan = await apply('--dry-run', /SETTING_4/);
		const all = await apply(`--unlock --yes --cluster=${metadata.uid}`, /Update the ConfigMap.*: done/);
		console.log(`${count} settings: the plan after ${plan}; the whole rollout after ${all}`);
	}
} finally {
	await machines.close();
}
