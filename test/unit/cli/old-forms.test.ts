import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kubeconfigPaths } from '../../../src/kubernetes/client/kubeconfig/kubeconfig-files.ts';
import { readKubeconfig } from '../../../src/kubernetes/client/kubeconfig/kubeconfig.ts';
import { notesOnContext } from '../../../src/kubernetes/client/kubeconfig/resolve-context.ts';
import { homeFolder } from '../../../src/base/node/state-folder.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

describe('An old form', function () {
	this.timeout(60_000);

	it('with ~ in KUBECONFIG is read after the files that kubectl reads', () => {
		assert.deepEqual(kubeconfigPaths({ KUBECONFIG: '~/a:/b' }), ['/b', join(homeFolder(), 'a')]);
	});

	it('with a name twice in a kubeconfig uses the first item, with a warning', async () => {
		const file = join(makeTempDir('twice'), 'config');
		const clusters = ['https://first', 'https://second'].map(server => ({ name: 'c', cluster: { server } }));
		writeFileSync(file, JSON.stringify({ clusters }));
		const config = await readKubeconfig(file);
		assert.equal(config.servers.get('c'), 'https://first');
		assert.match(notesOnContext({ name: 'x', cluster: 'c', user: '' }, [config]).join(), /"c" occurs twice/);
	});

	it('with ETCDCTL_CACERT stands in for a missing CA of a saved connection, and warns otherwise', () => {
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
		assert.match(run(), /^\/other\.crt\n[^]*ETCDCTL_CACERT is used/);
		writeFileSync(caFile, '');
		assert.match(run(), /^\S+ca\.crt\n[^]*ETCDCTL_CACERT is ignored/);
	});
});
