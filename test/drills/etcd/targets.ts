import { join } from 'node:path';
import type { Host, Target } from '../drill.ts';
import { listDataTargets, makeCertificateTarget, makeFileTarget, makeVolumeTarget } from '../targets/files.ts';
import { listNetworkTargets, listPortTargets } from '../targets/network.ts';
import { changePath, makeProcessTarget, whileStopped } from '../targets/service.ts';
import {
	findDefaults,
	listDefaultTargets,
	listLimitTargets,
	listSettings,
	listSettingTargets,
	readConfiguration,
} from '../targets/settings.ts';
import { passwords, type Cluster } from './cluster.ts';
import { versions } from './programs.ts';
import { addSetting, peerUrlOf } from './shape.ts';

export const programPath = '/usr/local/bin/etcd';

/** Reads from the running lab what can be changed. */
export async function listTargets(cluster: Cluster): Promise<Target[]> {
	const { hosts, shape, authorities } = cluster;
	const byHost = new Map(
		await Promise.all(hosts.map(async host => [host, await readConfiguration(cluster, host)] as const)),
	);
	const files = byHost.get(hosts[0]) ?? new Map();
	const settings = listSettings(files);
	const dataDir = settings.filter(({ name }) => name === 'data-dir')[0].value;
	const named = settings.filter(({ name }) => name.endsWith('-file')).map(({ value }) => value);
	const paths = [...new Set([...files.keys(), ...named])];
	const help = await hosts[0].run('etcd --help 2>&1');
	return [
		...listSettingTargets(cluster, new Map([...byHost].map(([host, each]) => [host, listSettings(each)]))),
		...listDefaultTargets(cluster, findDefaults(help), settings, (host, flag, value) =>
			addSetting(shape, host, flag, value),
		),
		...(await listLimitTargets(cluster, settings)),
		...paths.map(path => makeFileTarget(cluster, path)),
		...paths.filter(path => path.endsWith('.crt')).map(path => makeCertificateTarget(cluster, path, authorities)),
		...(await listDataTargets(cluster, dataDir)),
		makeVolumeTarget(cluster, dataDir),
		...(await listPortTargets(cluster)),
		...(await listNetworkTargets(cluster)),
		...listServiceTargets(cluster),
		makeMemberTarget(cluster),
		...(shape.hasPasswords ? await listAccessTargets(cluster) : []),
	];
}

function listServiceTargets(cluster: Cluster): Target[] {
	const older = versions[versions.indexOf(cluster.shape.version) - 1];
	const replace = (script: string, word: string) => async (host: Host) => ({
		...(await changePath(cluster, host, programPath, script)),
		words: [word],
	});
	const removeUser = async (host: Host) => ({
		...(await whileStopped(
			cluster,
			host,
			'sed -i s/^etcd:/etcd-old:/ /etc/passwd',
			'sed -i s/^etcd-old:/etcd:/ /etc/passwd',
		)),
		words: ['User=', '217/USER', 'step USER', '/etc/passwd'],
	});
	const changes = {
		removed: replace(`rm ${programPath}`, programPath),
		'older-version': replace(`ln -sf ${join(cluster.programs, older, 'etcd')} ${programPath}`, `${older}.`),
	};
	return [
		makeProcessTarget(cluster),
		{ kind: 'service', name: 'account', changes: { removed: removeUser } },
		{ kind: 'service', name: programPath, changes },
	];
}

function makeMemberTarget(cluster: Cluster): Target {
	const { shape, stale, etcdctl } = cluster;
	const staleUrl = peerUrlOf({ ...shape, hasNames: false }, stale);
	// etcd refuses a change of its members until all have been connected for 5 seconds.
	const reconfigure = async (args: string) => {
		for (const deadline = Date.now() + 15_000; ; await cluster.machines.run('sleep 1')) {
			try {
				return await etcdctl(args);
			} catch (error) {
				if (Date.now() > deadline) throw error;
			}
		}
	};
	const idOf = async (text: string) => {
		const rows = (await reconfigure('member list')).split('\n');
		return rows.filter(row => row.includes(text))[0].split(',')[0];
	};
	const remove = async (host: Host) => {
		await reconfigure(`member remove ${await idOf(`, ${host.name},`)}`);
		// Its data is of no use any more, so nothing can undo this.
		return { undo: () => cluster.start(host) };
	};
	const add = async () => {
		await reconfigure(`member add ${stale.name} --peer-urls=${staleUrl}`);
		return { words: [staleUrl], undo: async () => reconfigure(`member remove ${await idOf(staleUrl)}`) };
	};
	return { kind: 'object', name: 'member', isShared: true, changes: { removed: remove, added: add } };
}

/** The users and roles, except root, with which the drill works. */
async function listAccessTargets({ etcdctl }: Cluster): Promise<Target[]> {
	const list = async (what: string) =>
		(await etcdctl(`${what} list`)).split('\n').filter(name => name && name !== 'root');
	const change = (args: string, undo: string, words: string[]) => async () => {
		await etcdctl(args);
		return { words, undo: () => etcdctl(undo) };
	};
	const setPassword = (user: string, password: string) =>
		`user passwd ${user} --interactive=false <<END\n${password}\nEND`;
	const users = (await list('user')).map(user => ({
		name: `user ${user}`,
		changes: {
			'other-password': change(setPassword(user, 'rotated'), setPassword(user, passwords[user]), [
				'authentication failed',
				'invalid password',
			]),
			'role-revoked': change(`user revoke-role ${user} ${user}`, `user grant-role ${user} ${user}`, [
				'permission denied',
			]),
		},
	}));
	const roles = (await list('role')).map(role => {
		const grant = (kind: string) => `role grant-permission ${role} ${kind} /${role}/ --prefix`;
		return {
			name: `role ${role}`,
			changes: { 'read-only': change(grant('read'), grant('readwrite'), ['permission denied']) },
		};
	});
	return [...users, ...roles].map(target => ({ ...target, kind: 'object', isShared: true }));
}
