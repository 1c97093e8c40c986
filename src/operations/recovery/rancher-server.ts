import { hostOf, isLoopback, isUnspecified } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { programOf } from '../../base/shell/shell-words.ts';
import type { Member } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { isRancherSettingOn, rancherSetting } from '../../model/rancher.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';
import type { Rancher } from '../../procedures/installation.ts';
import { isAssessed, type Assessed, type Assessment, type ServerToken } from './assessment.ts';
import { storedMembersOf } from './stored-members.ts';

/** A server of K3s or RKE2 that was read over SSH. */
export interface Server extends Rancher {
	readonly name: string;
	readonly ssh: SshHost;
	readonly state: HostState;
	readonly tokens: readonly ServerToken[];
	readonly assessed: Assessed;
}

export function serversOf(assessments: readonly Assessment[]): Server[] {
	return assessments.filter(isAssessed).flatMap(assessed => {
		const { host, look, tokens = [] } = assessed;
		// An etcd that runs beside the server is recovered like any other.
		const state = look?.supervisor === 'systemd' || look?.supervisor === 'static-pod' ? undefined : look?.state;
		const installation = state && installationOfHost(state);
		return 'ssh' in host && installation?.kind === 'rancher' && state?.rancher?.role === 'server'
			? [{ ...installation, name: host.name, ssh: host.ssh, state, tokens, assessed }]
			: [];
	});
}

export function hasEtcdRole({ state }: Server): boolean {
	return !isRancherSettingOn(state.rancher, 'disable-etcd');
}

/** Flags that follow the command of a shell or a script do not reach the server. */
export function whyWithoutFlags({ name, program, state }: Server): string | undefined {
	const service = state.components.find(({ component }) => component === program);
	const path = service?.paths.find(({ namedBy }) => namedBy === 'program')?.path;
	return service?.unit && (path === undefined || programOf(path).startsWith(program))
		? undefined
		: t('{0}: no systemd unit starts {1} directly, so flags cannot be added.', name, program);
}

/** A server refuses a command with both forms of one flag. */
export function serverFlag({ state }: Server, url: string): string {
	const isShort = state.rancher?.settings['server']?.sources.some(({ name }) => /^-*s$/.test(name));
	return `${isShort ? '-s' : '--server'}=${url}`;
}

/**
 * The URL at which other servers join it; undefined if it has several addresses and nothing shows which one it uses. A stored
 * address counts only if the host still has it. An interrupted reset leaves the loopback address in the flags of etcd.
 */
export function joinUrlOf({ program, state, assessed }: Server, saved: readonly Member[]): string | undefined {
	const { rancher, addresses } = state;
	const urlOf = (address: string): string => `https://${address.includes(':') ? `[${address}]` : address}`;
	const isRemote = (address: string): boolean =>
		address !== '' && !isLoopback(urlOf(address)) && !isUnspecified(urlOf(address)) && !address.startsWith('fe80:');
	const set = ['bind-address', 'node-ip'].flatMap(flag => rancher?.settings[flag]?.values.join().split(',') ?? []);
	const own = addresses.filter(isRemote);
	const advertised = (rancher?.etcd?.['advertise-client-urls']?.split(',') ?? []).map(hostOf);
	const stored = [...storedMembersOf(assessed), ...saved].flatMap(({ peerUrls }) => peerUrls.map(hostOf));
	const address = [
		...set.map(each => each.trim()),
		...advertised.filter(each => own.length === 0 || own.includes(each)),
		...stored.filter(each => own.includes(each)),
		...(own.length === 1 ? own : []),
	].find(isRemote);
	const usual = program === 'rke2' ? '9345' : (rancherSetting(rancher, 'https-listen-port') ?? '6443');
	return address && `${urlOf(address)}:${rancherSetting(rancher, 'supervisor-port') ?? usual}`;
}

/** A host that was not read can be another server, unless the user has declared it lost. */
export function findOnlyServer(assessments: readonly Assessment[]): Server | undefined {
	const [server, ...others] = serversOf(assessments);
	const areAllRead = assessments.every(each => isAssessed(each) || each.host.isLost);
	return areAllRead && others.length === 0 ? server : undefined;
}
