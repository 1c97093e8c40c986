import { folderOf } from '../../base/host-paths.ts';
import { nearest } from '../../base/nearest.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { foundAt, linesOf } from './answers.ts';
import { etcdFolderAt, type NodeSetup } from './node.ts';
import { addStoredMembers } from './stored-members.ts';

/** Those of kubeadm and of the packages of Debian and Red Hat. */
const usualDataFolders = ['/var/lib/etcd', '/var/lib/etcd/default', '/var/lib/etcd/default.etcd'];

/** The data and the files that a wrong setting no longer names. */
export function readUnnamedFiles(facts: HostFacts, node: NodeSetup): Pick<HostState, 'unusedEtcdData' | 'nearbyFiles'> {
	const nearbyFiles = [...new Set(node.components.flatMap(one => listNearbyFiles(facts, one)))];
	const unusedEtcdData = findUnusedData(facts, node);
	return { ...(unusedEtcdData && { unusedEtcdData }), ...(nearbyFiles.length > 0 && { nearbyFiles }) };
}

function findUnusedData(facts: HostFacts, { components, etcdData, rancher }: NodeSetup): HostState['etcdData'] {
	if (rancher || etcdData?.databaseBytes !== undefined || components.every(({ component }) => component !== 'etcd')) {
		return undefined;
	}
	const [only, second] = usualDataFolders
		.map(path => etcdFolderAt(facts, path))
		.filter(folder => folder?.databaseBytes !== undefined && folder.walFiles > 0 && !folder.missingMount);
	return only && !second ? addStoredMembers(facts, { etcdData: only }).etcdData : undefined;
}

function listNearbyFiles(facts: HostFacts, { component, flags, paths }: HostComponent): string[] {
	const missing = paths.flatMap(({ namedBy, path, found }) =>
		path !== undefined && found === 'nothing' && !namedBy.startsWith('volume ') ? [path] : [],
	);
	const candidates = [
		...missing.flatMap(path => [...listAlike(facts, path), ...listInShorterFolders(path)]),
		...(component === 'etcd' ? ['', 'peer-'].flatMap(prefix => listPartners(flags, prefix).paths) : []),
	];
	return candidates.filter(path => foundAt(facts, path) === 'file');
}

function listAlike(facts: HostFacts, path: string): string[] {
	const names = linesOf(facts.ask('stamps', `${folderOf(path)}/*`)).map(line => line.replace(/^\d+ \d+ /, ''));
	return names.filter(name => nearest(path, [name], 1) !== undefined);
}

/** For `/etc/etcd-old/ca.crt`, that is `/etc/etcd/ca.crt`. */
function listInShorterFolders(path: string): string[] {
	const names = path.split('/');
	return names.slice(0, -1).flatMap((name, index) => {
		const shorter = name.replace(/(?<=.)[-_.][^-_.]*$/, '');
		return shorter === name ? [] : [names.with(index, shorter).join('/')];
	});
}

/** If etcd has a certificate without a key, or the reverse: the missing flag, and the usual names of its file. */
export function listPartners(flags: HostComponent['flags'], prefix: string): { flag: string; paths: string[] } {
	const [certificate = '', key = ''] = [flags[`${prefix}cert-file`], flags[`${prefix}key-file`]];
	const keys = ['.key', '-key.pem'].map(end => certificate.replace(/\.(?:crt|pem)$/, end));
	const certificates = [key.replace(/\.key$/, '.crt'), key.replace(/-key\.pem$/, '.pem')];
	const paths = key === '' ? keys : certificate === '' ? certificates : [];
	return {
		flag: prefix + (key === '' ? 'key-file' : 'cert-file'),
		paths: paths.filter(path => ![certificate, key].includes(path)),
	};
}
