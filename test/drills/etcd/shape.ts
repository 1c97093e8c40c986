import { variableOfFlag } from '../../../src/model/flags.ts';
import type { Host } from '../drill.ts';
import type { Random } from '../random.ts';

export const unitPath = '/etc/systemd/system/etcd.service';
export const dataDir = '/var/lib/etcd';
export const pkiDir = '/etc/etcd/pki';

export const settingsPaths = { flags: unitPath, variables: '/etc/default/etcd', file: '/etc/etcd/etcd.conf.yml' };

/** How a cluster is set up. */
export interface Shape {
	readonly size: number;
	readonly version: '3.5' | '3.6';
	readonly style: keyof typeof settingsPaths;
	readonly hasTls: boolean;
	readonly hasPasswords: boolean;
	/** Whether the peer URLs have names instead of addresses. */
	readonly hasNames: boolean;
}

export function chooseShape(random: Random): Shape {
	return {
		size: random.pick([3, 3, 3, 3, 5]),
		version: random.pick(['3.5', '3.6'] as const),
		style: random.pick(['flags', 'variables', 'file'] as const),
		hasTls: random.pick([true, true, false]),
		hasPasswords: random.pick([true, false, false]),
		hasNames: random.pick([true, false]),
	};
}

export function describeShape({ size, version, style, hasTls, hasPasswords, hasNames }: Shape): string {
	const options = [hasTls && 'TLS', hasPasswords && 'passwords', hasNames && 'names'].filter(Boolean);
	return [`${size} × etcd ${version}`, style, ...options].join(', ');
}

export function clientUrlOf({ hasTls }: Shape, address: string): string {
	return `${hasTls ? 'https' : 'http'}://${address}:2379`;
}

export function peerUrlOf({ hasTls, hasNames }: Shape, { name, address }: Pick<Host, 'name' | 'address'>): string {
	return `${hasTls ? 'https' : 'http'}://${hasNames ? `${name}.lab.test` : address}:2380`;
}

/** The unit and the file of settings of one host, by their paths. */
export function writeConfiguration(shape: Shape, host: Host, hosts: readonly Host[]): Record<string, string> {
	const { style, hasTls } = shape;
	const flags = {
		name: host.name,
		'data-dir': dataDir,
		'listen-client-urls': [host.address, '127.0.0.1'].map(address => clientUrlOf(shape, address)).join(),
		'advertise-client-urls': clientUrlOf(shape, host.address),
		'listen-peer-urls': peerUrlOf({ ...shape, hasNames: false }, host),
		'initial-advertise-peer-urls': peerUrlOf(shape, host),
		'initial-cluster': hosts.map(each => `${each.name}=${peerUrlOf(shape, each)}`).join(),
		'initial-cluster-token': 'shop',
		'initial-cluster-state': 'new',
	};
	const tlsOf = (name: string) => ({
		'cert-file': `${pkiDir}/${name}.crt`,
		'key-file': `${pkiDir}/${name}.key`,
		'trusted-ca-file': `${pkiDir}/ca.crt`,
		'client-cert-auth': 'true',
	});
	const linesOf = (settings: object, prefix = '') =>
		Object.entries(settings).map(([flag, value]) => writeSetting(style, prefix + flag, value));
	const section = (name: string, settings: object) => [`${name}:`, ...linesOf(settings).map(line => `  ${line}`)];
	const tls =
		style === 'file'
			? [...section('client-transport-security', tlsOf('server')), ...section('peer-transport-security', tlsOf('peer'))]
			: [...linesOf(tlsOf('server')), ...linesOf(tlsOf('peer'), 'peer-')];
	const settings = `${[...linesOf(flags), ...(hasTls ? tls : [])].join('\n')}\n`;
	const start = {
		flags: `ExecStart=/usr/local/bin/etcd \\\n${settings}`,
		variables: `EnvironmentFile=${settingsPaths.variables}\nExecStart=/usr/local/bin/etcd\n`,
		file: `ExecStart=/usr/local/bin/etcd \\\n  --config-file=${settingsPaths.file} \\\n`,
	};
	const service = 'Type=notify\nUser=etcd\nRestart=on-failure\nRestartSec=3\nTimeoutStopSec=2\nLimitNOFILE=16384';
	const unit = `[Unit]\nDescription=etcd\n\n[Service]\n${service}\n${start[style]}\n[Install]\nWantedBy=multi-user.target\n`;
	return { [settingsPaths[style]]: settings, [unitPath]: unit };
}

export function writeSetting(style: Shape['style'], flag: string, value: string): string {
	const forms = { flags: `  --${flag}=${value} \\`, variables: `${variableOfFlag(flag)}=${value}` };
	return style === 'file' ? `${flag}: ${value}` : forms[style];
}

/** The file of settings of a host with one more line, after the first one. */
export async function addSetting({ style }: Shape, host: Host, flag: string, value: string) {
	const path = settingsPaths[style];
	const lines = (await host.run(`cat ${path}`)).split('\n');
	const first = lines.findIndex(line => style !== 'flags' || line.startsWith('  --'));
	return { path, text: lines.toSpliced(first + 1, 0, writeSetting(style, flag, value)).join('\n') };
}
