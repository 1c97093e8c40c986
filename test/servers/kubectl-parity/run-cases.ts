/**
 * Gives each case to kubectl and to Quorum, and prints what they reached as JSON. It needs network and mount namespaces of
 * its own: its ports are fixed, and it replaces /etc/hosts, /etc/ssl/certs and /var/run.
 */
import { execFile, execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { commandWriter } from '../../../src/app/command-writer.ts';
import { listContexts } from '../../../src/kubernetes/client/kubeconfig/contexts.ts';
import { openCluster } from '../../../src/kubernetes/client/open-cluster.ts';
import { versionOfApiServer } from '../../../src/kubernetes/client/own-facts.ts';
import { cases } from './cases.ts';
import { hosts, makeFiles, startServers } from './stage.ts';

const [top, kubectl] = process.argv.slice(2);
const cli = join(import.meta.dirname, '../../../dist/cli.js');
const pki = join(top, 'pki');

for (const kind of ['net', 'mnt']) {
	if (readlinkSync(`/proc/self/ns/${kind}`) === readlinkSync(`/proc/${process.ppid}/ns/${kind}`)) {
		throw new Error('Run this with unshare --net --mount.');
	}
}
await makeFiles(pki);
writeFileSync(join(top, 'hosts'), `127.0.0.1 localhost ${hosts.names.join(' ')}\n`);
const setUp = `ip link set lo up; ip address add ${hosts.v4} dev lo; ip address add ${hosts.v6} dev lo nodad
mount --bind hosts /etc/hosts; mount -t tmpfs none /var/run; mount --bind pki/system /etc/ssl/certs`;
execFileSync('sh', ['-ec', setUp], { cwd: top });
const account = '/var/run/secrets/kubernetes.io/serviceaccount';
mkdirSync(account, { recursive: true });
writeFileSync(join(account, 'token'), 'of-pod');
copyFileSync(join(pki, 'ca.crt'), join(account, 'ca.crt'));

const seen = new Map();
const servers = await startServers(pki, (agent, what) => seen.set(agent.split('/')[0], what));

/** Replaces `$PKI`, `$DIR` and `$DATA(file)`. */
const filled = (text, dir) =>
	text
		.replaceAll('$PKI', pki)
		.replaceAll('$DIR', dir)
		.replace(/\$DATA\((.+?)\)/g, (_, name) => readFileSync(join(pki, name), 'base64'));

/** The server and identity, or `fails`. bash expands a pipe among the arguments. */
function reach(client, words, args, options) {
	seen.delete(client);
	return new Promise(resolve => {
		const done = (error, _stdout, stderr) => resolve({ reached: error ? 'fails' : seen.get(client), stderr });
		execFile(
			'bash',
			['--norc', '-c', `exec "$@" ${args}`, 'bash', ...words],
			{ ...options, timeout: 30_000 },
			done,
		).stdin.end();
	});
}

/** For each row of the sidebar: its server, what it reaches, and what its printed kubectl commands reach. */
async function sidebar(options) {
	const rows = [];
	for (const entry of (await listContexts(options.env, [])).entries) {
		const choice = entry.choice;
		const cluster = await openCluster(choice, { env: options.env, timeoutMs: 30_000, requestMs: 30_000 });
		await versionOfApiServer(cluster.client, AbortSignal.timeout(30_000)).finally(() => cluster.close());
		const { flags } = commandWriter({}, { kubernetes: choice }).kubectl;
		const printed = await reach('kubectl', [kubectl, 'version', ...flags], '', options);
		const isShown = new URL(entry.server).href === cluster.client.server.href;
		const row = `${entry.isCurrent ? '*' : ''}${entry.context.name}: ${seen.get('quorum')}`;
		rows.push({ row, isShown, isPrinted: printed.reached === seen.get('quorum') });
	}
	return rows;
}

const results = {};
for (const [index, [title, { files, env = {}, args = '', rows }]] of Object.entries(cases).entries()) {
	const dir = join(top, String(index));
	mkdirSync(dir);
	// Ports are used again.
	servers.forgetWays();
	for (const [name, content] of Object.entries(files)) {
		const text = typeof content === 'function' ? content(each => filled(each, dir)) : filled(content, dir);
		mkdirSync(dirname(join(dir, name)), { recursive: true });
		writeFileSync(join(dir, name), text, { mode: 0o700 });
	}
	const variables = { PATH: '/usr/bin:/bin', HOME: '$DIR', KUBECONFIG: '$DIR/config', ...env };
	const set = Object.entries(variables).flatMap(([name, value]) =>
		value === undefined ? [] : [[name, filled(value, dir)]],
	);
	const options = {
		cwd: dir,
		env: {
			...Object.fromEntries(set),
			LC_ALL: 'C',
			QUORUM_CACHE: join(top, 'cache'),
			XDG_CACHE_HOME: join(top, 'cache'),
		},
	};
	const [theirs, ours] = await Promise.all([
		reach('kubectl', [kubectl, 'version'], args, options),
		reach('quorum', [process.execPath, cli, 'events'], args, options),
	]);
	results[title] = { kubectl: theirs, quorum: ours, rows: rows && (await sidebar(options)) };
}
process.stdout.write(JSON.stringify(results), () => process.exit(0));
