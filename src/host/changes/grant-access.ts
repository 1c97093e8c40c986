import { isInside } from '../../base/host-paths.ts';
import type { AccessChange } from '../../model/changes/machine-change.ts';
import type { DeniedPath, ServiceAccess } from '../../model/host.ts';
import type { Machine } from '../analysis/machine.ts';

type Grant = Omit<AccessChange, 'kind' | 'host' | 'components'>;

/** What `stat` prints for an ID without an account, as after a copy from another host. */
const noAccount = 'UNKNOWN';

/** The least access with which a service can use all its files. Empty if one of them needs a person's judgment. */
export function grantAccess(access: ServiceAccess, { name, state }: Machine): AccessChange[] {
	const { component, user, denied } = access;
	// If another account owns a file, the user in the unit may be the mistake. A path elsewhere may be that of another program.
	const isOwn = ({ path, owner, hasAcl }: DeniedPath): boolean =>
		[user, 'root', noAccount].includes(owner) && path.includes(component) && !/\bca[.-]key/.test(path) && !hasAcl;
	if (!denied.every(isOwn)) {
		return [];
	}
	const data = state.etcdData;
	const ofData = denied.filter(({ path }) => data !== undefined && isInside(path, data.path));
	if (ofData.length > 0 && data?.databaseBytes === undefined) {
		return [];
	}
	const grants = denied.filter(each => !ofData.includes(each)).map(each => grantReading(each, access));
	if (!grants.every(grant => grant !== undefined)) {
		return [];
	}
	const all = [...grants, ...(data ? grantData(ofData, data.path, user) : [])];
	return all.map(grant => ({ kind: 'set-access', host: name, components: [component], ...grant }));
}

/** Nobody who can use the path loses access, and only the service gains it. */
function grantReading({ path, mode, owner, group }: DeniedPath, access: ServiceAccess): Grant | undefined {
	const isFolder = mode.startsWith('d');
	const right = isFolder ? 'x' : 'r';
	if (owner === access.user) {
		return { path, mode: `u+${right}` };
	}
	// Other accounts can be in a group such as `nogroup`.
	const hasOwnGroup = access.group === access.user;
	if (hasOwnGroup && (mode.slice(4, 7) === '---' || group === access.group)) {
		return { path, group: access.group, mode: `g+${right}` };
	}
	// The owner of a folder could replace the files in it.
	return isFolder ? undefined : { path, owner: access.user, ...(mode[1] !== 'r' && { mode: 'u+r' }) };
}

/** Other files beside `member`, such as backups, stay as they are. */
function grantData(denied: readonly DeniedPath[], folder: string, user: string): Grant[] {
	const member = `${folder}/member`;
	const own = denied.filter(({ path }) => path === folder);
	const inside = denied.filter(({ path }) => isInside(path, member));
	const grant = (paths: readonly DeniedPath[]) => ({
		...(paths.some(({ owner }) => owner !== user) && { owner: user }),
		...(paths.some(({ mode }) => !/^(?:drw[xs]|-rw)/.test(mode)) && { mode: 'u+rwX' }),
	});
	return [
		...(own.length > 0 ? [{ path: folder, ...grant(own) }] : []),
		...(inside.length > 0 ? [{ path: member, ...grant(inside), isRecursive: true }] : []),
	];
}
