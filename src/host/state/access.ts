import { folderOf, isInside } from '../../base/host-paths.ts';
import type { DeniedPath, HostComponent, HostState, ServiceAccess } from '../../model/host.ts';
import { findUnitSetting } from '../analysis/machine.ts';
import { setupOf } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';
import { serviceOf } from '../systemd-unit.ts';
import { defined, linesOf } from './answers.ts';

/**
 * The case of `stateAnswerScript` for the question `access`. Its subject is a user, a folder of data that can be empty, and paths, with
 * `|` between them. Of the data, it lists only what the user does not own or may not write.
 */
export const accessCase = String.raw`access)
	set -f; IFS='|'; set -- $p; unset IFS; user=$1 data=$2; shift 2
	id -u -- "$user" >/dev/null || exit 0
	{
		id -un -- "$user"; id -gn -- "$user"; id -Gn -- "$user"
		stat -L -c '%A %U %G %n' -- "$@"
		ls -ldL -- "$@" | sed -n 's,^.\{10\}+[^/]*,acl ,p'
		[ -z "$data" ] || find "$data" -maxdepth 2 \( -type f \( ! -user "$user" -o ! -perm -600 \) -o -type d \( ! -user "$user" -o ! -perm -700 \) \) \
			-exec stat -c '%A %U %G %n' {} + | head -n 100
	} | put "$q" ;;`;

type Node = Pick<HostState, 'components' | 'files' | 'etcdData'>;

/** For each unit with a user of its own: what that user needs, and may not use by owner and mode. */
export function readAccess(facts: HostFacts, node: Node): Pick<HostState, 'access'> {
	const access = node.components.flatMap(one => readAccessOf(facts, one, node) ?? []);
	return access.length > 0 ? { access } : {};
}

function readAccessOf(facts: HostFacts, one: HostComponent, node: Node): ServiceAccess | undefined {
	const account = findUnitSetting(one, node, 'User');
	if (!account || account === 'root' || account === '0') {
		return undefined;
	}
	const data = one.component === 'etcd' ? node.etcdData?.path : undefined;
	const named = one.paths.flatMap(({ namedBy, path, found }) =>
		namedBy !== 'program' && found === 'file' ? [path] : [],
	);
	const files = [...named, findConfigFile(facts, one)].filter(path => path !== undefined);
	const wanted = [...files, ...(data === undefined ? [] : [data])].filter(path => /^\/[^|]*$/.test(path));
	const paths = [...new Set(wanted.flatMap(listWithFolders))];
	const subject = [account, data === undefined ? '' : `${data}/member`, ...paths].join('|');
	const [user, primary, others = '', ...lines] = linesOf(paths.length > 0 ? facts.ask('access', subject) : undefined);
	if (user === undefined || primary === undefined) {
		return undefined;
	}
	const group = findUnitSetting(one, node, 'Group') || primary;
	const groups = [group, ...`${others} ${findUnitSetting(one, node, 'SupplementaryGroups') ?? ''}`.split(' ')];
	const denied = lines.flatMap((line): DeniedPath[] => {
		const [, mode, owner = '', ownerGroup = '', path = ''] = /^([-d][\w-]{9}) (\S+) (\S+) (\/.*)$/.exec(line) ?? [];
		if (mode === undefined) {
			return [];
		}
		const start = owner === user ? 1 : groups.includes(ownerGroup) ? 4 : 7;
		const granted = mode.slice(start, start + 3).replace(/[st]/, 'x');
		const isData = data !== undefined && isInside(path, data);
		const needs = listNeeds(mode.startsWith('d'), isData);
		const hasAcl = lines.includes(`acl ${path}`) || undefined;
		return needs.every(right => granted.includes(right))
			? []
			: [defined({ path, mode, owner, group: ownerGroup, hasAcl })];
	});
	return denied.length > 0 ? { component: one.component, user, group, denied } : undefined;
}

/** The flags of such an etcd are those in this file. Files of variables are read by systemd, as root. */
function findConfigFile(facts: HostFacts, { component, unit }: HostComponent): string | undefined {
	const service = unit && serviceOf(facts, unit.name, facts.get('service', unit.name) ?? '');
	return component === 'etcd' && service ? setupOf(facts, service).configFile : undefined;
}

function listNeeds(isFolder: boolean, isData: boolean): string[] {
	if (isData) {
		return isFolder ? ['r', 'w', 'x'] : ['r', 'w'];
	}
	return isFolder ? ['x'] : ['r'];
}

/** The folders above it come first. */
function listWithFolders(path: string): string[] {
	return path === '/' ? [] : [...listWithFolders(folderOf(path)), path];
}
