import type { Applied, Host, Target } from '../drill.ts';
import type { Stale } from './values.ts';

export interface Control {
	readonly program: string;
	stop(host: Host): Promise<unknown>;
	/** Does not fail if the program or its unit is refused: that is what a fault is for. */
	start(host: Host): Promise<unknown>;
}

/** A program that runs on each of these hosts. */
export interface Service extends Control {
	readonly hosts: readonly Host[];
	readonly stale: Stale;
	makeBackupPath(): string;
}

export function controlUnit(unit: string): Control {
	const orIsInactive = `2>&1 || ! systemctl is-active ${unit}`;
	return {
		program: unit,
		stop: host => host.run(`systemctl stop ${unit} ${orIsInactive}`),
		start: host => host.run(`systemctl daemon-reload; systemctl start --no-block ${unit} ${orIsInactive}`),
	};
}

export function makeProcessTarget({ program, stop, start }: Control): Target {
	const signal = (host: Host, name: string) => host.run(`systemctl kill --kill-who=main --signal=${name} ${program}`);
	const stopped = async (host: Host) => {
		await stop(host);
		return { undo: () => start(host) };
	};
	const suspended = async (host: Host) => {
		await signal(host, 'STOP');
		return { undo: () => signal(host, 'CONT') };
	};
	return { kind: 'service', name: 'process', changes: { stopped, suspended } };
}

/** Runs the script, and later its undo, while the service is stopped. */
export async function whileStopped(service: Service, host: Host, script: string, undo: string): Promise<Applied> {
	const restartWith = async (commands: string) => {
		await service.stop(host);
		await host.run(commands);
		await service.start(host);
	};
	await restartWith(script);
	return { undo: () => restartWith(undo) };
}

/** The same for a script that changes files or folders, which the undo puts back. */
export function changePath(service: Service, host: Host, paths: string | string[], script: string): Promise<Applied> {
	// A fix issues a certificate with a new key, so an undo of only one of them would break the pair.
	const pairs = [paths].flat().flatMap(path => [path.replace(/\.crt$/, '.key'), path.replace(/\.key$/, '.crt')]);
	const backups = [...new Set(pairs)].map(path => [path, service.makeBackupPath()]);
	const exists = (path: string) => `[ -e ${path} -o -L ${path} ]`;
	const save = backups.map(([path, backup]) => `if ${exists(path)}; then cp -a ${path} ${backup}; fi`);
	const restore = backups.map(
		([path, backup]) => `rm -rf ${path}; if ${exists(backup)}; then mv ${backup} ${path}; fi`,
	);
	return whileStopped(service, host, [...save, script].join('\n'), restore.join('\n'));
}

export function mapValues<T, U>(record: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> {
	return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}

export function writeScript(path: string, text: string): string {
	return `mkdir -p $(dirname ${path}); echo ${Buffer.from(text).toString('base64')} | base64 -d >${path}`;
}

/** The host after this one. */
export function peerOf({ hosts }: Pick<Service, 'hosts'>, host: Host): Host {
	return hosts[(hosts.indexOf(host) + 1) % hosts.length];
}
