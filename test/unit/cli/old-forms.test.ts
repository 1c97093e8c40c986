import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { listContexts } from '../../../src/kubernetes/client/kubeconfig/contexts.ts';
import { kubeconfigPaths } from '../../../src/kubernetes/client/kubeconfig/kubeconfig-files.ts';
import { readKubeconfig } from '../../../src/kubernetes/client/kubeconfig/kubeconfig.ts';
import { homeFolder } from '../../../src/base/node/state-folder.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

describe('An old form', function () {
	this.timeout(60_000);

	it('with ~ in KUBECONFIG is not expanded, and a note says so', async () => {
		const env = { KUBECONFIG: '~/a:/b' };
		assert.deepEqual(kubeconfigPaths(env, ['~/c']), [resolve('~/a'), '/b', join(homeFolder(), 'c')]);
		assert.match((await listContexts(env, [])).problems.join(), /contains ~\/a\. .* does not expand ~/);
	});

	it('with a name twice in a kubeconfig is refused', async () => {
		const file = join(makeTempDir('twice'), 'config');
		const clusters = ['https://first', 'https://second'].map(server => ({ name: 'c', cluster: { server } }));
		writeFileSync(file, JSON.stringify({ clusters }));
		await assert.rejects(readKubeconfig(file), /config: the name "c" occurs twice in clusters/);
	});

	it('with ETCDCTL_CACERT never replaces the CA of a saved connection, even a missing one, and warns', () => {
		const home = makeTempDir('saved-ca');
		const caFile = join(home, 'ca.crt');
		mkdirSync(join(home, 'quorum'));
		const script = `
			const { replaceConnection } = await import('./src/etcd/client/connections.ts');
			const { connectionOf } = await import('./src/cli/connection-of.ts');
			const [file, caFile] = process.argv.slice(1);
			await replaceConnection(file, 'lab', { name: 'lab', endpoints: ['https://127.0.0.1:1'], caFile });
			const entered = await connectionOf({ connection: 'lab', cacert: '/other.crt', fromVariables: ['cacert'] });
			console.log(entered.connection.caFile);`;
		const run = () => {
			const args = ['--input-type=module', '-e', script, join(home, 'quorum', 'connections.json'), caFile];
			const { stdout, stderr } = spawnSync(process.execPath, args, { env: { HOME: home, XDG_CONFIG_HOME: home } });
			return `${String(stdout)}${String(stderr)}`;
		};
		assert.match(run(), /^\S+ca\.crt\n[^]*ETCDCTL_CACERT is ignored/);
		writeFileSync(caFile, '');
		assert.match(run(), /^\S+ca\.crt\n[^]*ETCDCTL_CACERT is ignored/);
	});
});
