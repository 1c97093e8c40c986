import type { Applied, Host } from '../drill.ts';
import type { Stale } from './values.ts';

/** A program that systemd runs on each host. */
export interface Service {
	readonly unit: string;
	readonly hosts: readonly Host[];
	readonly stale: Stale;
	/** Outside the hosts, so that no diagnosis finds what an undo needs. */
	makeBackupPath(): string;
}

export function stop({ unit }: Service, host: Host): Promise<string> {
	return host.run(`systemctl stop ${unit} || ! systemctl is-active ${unit}`);
}

/** Does not fail if the program or its unit is refused: that is what a fault is for. */
export function start({ unit }: Service, host: Host): Promise<string> {
	return host.run(`systemctl daemon-reload; systemctl start --no-block ${unit} 2>&1 || ! systemctl is-active ${unit}`);
}

/** Runs the script, and later its undo, while the service is stopped. */
export async function whileStopped(service: Service, host: Host, script: string, undo: string): Promise<Applied> {
	const restartWith = async (commands: string) => {
		await stop(service, host);
		await host.run(commands);
		await start(service, host);
	};
	await restartWith(script);
	return { undo: () => restartWith(undo) };
}

/** The same for a script that changes one file or folder, which the undo puts back. */
export function changePath(service: Service, host: Host, path: string, script: string): Promise<Applied> {
	const backup = service.makeBackupPath();
	const save = `[ ! -e ${path} ] || cp -a ${path} ${backup}`;
	const restore = `rm -rf ${path}; [ ! -e ${backup} ] || mv ${backup} ${path}`;
	return whileStopped(service, host, `${save}\n${script}`, restore);
}

export function writeScript(path: string, text: string): string {
	return `mkdir -p $(dirname ${path}); echo ${Buffer.from(text).toString('base64')} | base64 -d >${path}`;
}

/** The host after this one. */
export function peerOf({ hosts }: Pick<Service, 'hosts'>, host: Host): Host {
	return hosts[(hosts.indexOf(host) + 1) % hosts.length];
}
