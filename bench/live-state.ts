import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { startKubeApiServer } from '../test/support/kube-apiserver.ts';
import { startKubelet } from '../test/support/kubelet-double.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { fillCluster, measureLarge } from './live/large.ts';
import { MeasuredWindow } from './live/measured-window.ts';
import { measureMembers } from './live/members.ts';

/**
 * Measures the live state in a window, with three members and with a large cluster. Build first.
 * `node bench/live-state.ts [--minutes 60] [--profiles FOLDER]`: the changes of an hour come within `--minutes`.
 */
const { values } = parseArgs({ options: { minutes: { type: 'string', default: '60' }, profiles: { type: 'string' } } });
const minutes = Number(values.minutes);
if (!(minutes > 0)) throw new Error('--minutes must be a number greater than 0.');

const dir = makeTempDir('bench');
const opened: { close(): Promise<void> }[] = [];
try {
	const members = await startCluster({ size: 3 });
	opened.push(members);
	const server = await startKubeApiServer({ etcd: { quotaBytes: 4 * 1024 ** 3 } });
	opened.push(server);
	const kubelet = await startKubelet(server.pki);
	opened.push(kubelet);
	const config = join(dir, 'config');
	mkdirSync(join(config, 'quorum'), { recursive: true });
	const connection = { name: 'members', endpoints: members.endpoints.slice(0, 1) };
	writeFileSync(join(config, 'quorum', 'connections.json'), JSON.stringify([connection]));
	const env = { XDG_CONFIG_HOME: config, KUBECONFIG: server.kubeconfig({ name: 'large' }) };
	const window = await MeasuredWindow.open(dir, env, values.profiles);
	opened.push(window.window);
	// Meanwhile, VS Code ends its start, which keeps both cores busy for some time.
	await fillCluster(server, kubelet.port);
	await measureMembers(window, members);
	await measureLarge(window, server, { kubeletPort: kubelet.port, minutes });
} finally {
	for (const each of opened.toReversed()) await each.close();
	removeTempDir(dir);
}
