import { readFileSync } from 'node:fs';
import { dirname, extname } from 'node:path';
import type { CertificateOptions, Pki } from '../../support/pki.ts';
import type { Applied, Host, Target } from '../drill.ts';
import { changePath, mapValues, peerOf, whileStopped, writeScript, type Service } from './service.ts';

const day = 86_400_000;

function listDamages(path: string): Record<string, string> {
	return {
		removed: `rm -f ${path}`,
		emptied: `: >${path}`,
		denied: `chown root:root ${path}; chmod 600 ${path}`,
		// The log of etcd is mostly zeros, so its half would be all that matters.
		truncated: `size=$(head -c 16384 ${path} | wc -c); truncate -s $((size / 2)) ${path}`,
	};
}

/** A file that the service reads when it starts. */
export function makeFileTarget(service: Service, path: string): Target {
	const apply = async (host: Host, script: string) => ({
		...(await changePath(service, host, path, script)),
		words: [path],
	});
	return { kind: 'file', name: path, changes: mapValues(listDamages(path), script => host => apply(host, script)) };
}

/** Each file and folder of the data. An undo puts all of it back, because its files belong together. */
export async function listDataTargets(service: Service, dataDir: string): Promise<Target[]> {
	const found = await service.hosts[0].run(`find ${dataDir} -mindepth 1 ! -name '*.tmp' -printf '%y %p\\n' | sort`);
	const targets = found
		.trim()
		.split('\n')
		.map((line): Target => {
			const [type, path] = line.split(' ');
			const overwritten = `dd if=/dev/zero of=${path} bs=1024 seek=2 count=20 conv=notrunc 2>/dev/null`;
			const ofFolder = { removed: `rm -r ${path}`, denied: `chown root:root ${path}; chmod 700 ${path}` };
			const scripts = type === 'd' ? ofFolder : { ...listDamages(path), overwritten };
			const apply = (script: string) => async (host: Host) => ({
				...(await changePath(service, host, `${dataDir}/member`, script)),
				words: [path],
			});
			return { kind: 'data', name: extname(path) ? `${dirname(path)}/*` : path, changes: mapValues(scripts, apply) };
		});
	return targets.filter((target, index) => targets.findIndex(({ name }) => name === target.name) === index);
}

/** The file system of the data. */
export function makeVolumeTarget(service: Service, path: string): Target {
	const apply = (script: string, undo: string) => async (host: Host) => ({
		...(await whileStopped(service, host, script, undo)),
		words: [path],
	});
	const fill = `rm -f ${path}/member/wal/*.tmp; ! cat /dev/zero 2>/dev/null >${path}/export.tar`;
	const useInodes = `mkdir ${path}/cache; n=0; while true 2>/dev/null >${path}/cache/$n; do n=$((n + 1)); done`;
	return {
		kind: 'volume',
		name: path,
		changes: {
			full: apply(fill, `rm ${path}/export.tar`),
			'no-inodes': apply(`rm -f ${path}/member/wal/*.tmp; ${useInodes}`, `rm -r ${path}/cache`),
			'read-only': apply(`mount -o remount,bind,ro ${path}`, `mount -o remount,bind,rw ${path}`),
			'not-mounted': apply(
				`mount -t tmpfs -o mode=700,uid=$(stat -c %u,gid=%g ${path}),size=200m tmpfs ${path}`,
				`umount ${path}`,
			),
		},
	};
}

export interface Authorities {
	readonly own: Pki;
	readonly other: Pki;
	namesOf(host: Host): CertificateOptions;
}

/** A certificate with its key beside it, or that of the CA. */
export function makeCertificateTarget(service: Service, path: string, { own, other, namesOf }: Authorities): Target {
	const write = async (host: Host, files: Record<string, string>): Promise<Applied> => {
		const script = Object.entries(files).map(([to, from]) => writeScript(to, readFileSync(from, 'utf8')));
		return { ...(await changePath(service, host, dirname(path), script.join('\n'))), words: Object.keys(files) };
	};
	if (path.endsWith('ca.crt')) {
		return { kind: 'certificate', name: path, changes: { 'other-ca': host => write(host, { [path]: other.ca.cert }) } };
	}
	const key = path.replace(/crt$/, 'key');
	const issue = (host: Host, options: CertificateOptions, pki = own) =>
		pki.issue(`${host.name}-changed`, { ...namesOf(host), ...options });
	const replace = async (host: Host, options: CertificateOptions, pki = own) => {
		const pair = await issue(host, options, pki);
		return write(host, { [path]: pair.cert, [key]: pair.key });
	};
	return {
		kind: 'certificate',
		name: path,
		changes: {
			expired: host => replace(host, { notAfter: new Date(Date.now() - day) }),
			'not-yet-valid': host => replace(host, { notBefore: new Date(Date.now() + day) }),
			'other-ca': host => replace(host, {}, other),
			'names-of-peer': host => replace(host, namesOf(peerOf(service, host))),
			'only-for-servers': host => replace(host, { usages: ['serverAuth'] }),
			'only-for-clients': host => replace(host, { usages: ['clientAuth'] }),
			'without-its-key': async host => ({
				...(await write(host, { [path]: (await issue(host, {})).cert })),
				words: [path, key],
			}),
		},
	};
}
