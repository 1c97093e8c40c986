import { memoize } from '../../../base/memoize.ts';
import { splitWords } from '../../../base/shell/shell-words.ts';
import { flagValues } from '../../../config/parse/command-line.ts';
import { locationOf, manifestSetOf, parseFile } from '../../../config/parse/index.ts';
import { locateOn } from '../../../host/analysis/locate.ts';
import { componentIn, filesOf, isRead, placeIn, placeOfFlag, type Machine } from '../../../host/analysis/machine.ts';
import type { ConfigNode } from '../../../model/facts.ts';
import type { Flags } from '../../../model/flags.ts';
import { hostFileName, type HostComponent, type HostFile } from '../../../model/host.ts';
import type { Json } from '../../../model/kubernetes.ts';
import { etcdFlagsOf } from '../../../model/rancher.ts';
import { nameKernelSetting } from '../../states/sources/host-items.ts';
import type { Setting, Sheet } from '../lead-source.ts';
import { listFields, listFlags, listPodFields } from './settings.ts';

type Entry = readonly [key: string, setting: Setting];
type Content = Omit<Sheet, 'node' | 'aliases'>;

/** All that can be compared of a host. Its files and flags are masked already. */
export const readHostSheets = memoize((machine: Machine): Sheet[] => {
	const { name, state } = machine;
	const addresses = state.addresses.filter(address => !/^(?:127\.|::1$)/.test(address));
	const aliases = [state.hostname, state.nodeName, etcdFlagsOf(state)['name'], ...addresses];
	return [...state.components.flatMap(one => readComponent(one, machine)), ...readMachine(machine)].map(content => ({
		...content,
		node: name,
		aliases: aliases.filter(alias => alias !== undefined),
	}));
});

function readComponent(one: HostComponent, machine: Machine): Content[] {
	const { component, supervisor, image, flags, process } = one;
	const { state } = machine;
	const files = filesOf(one, state).filter(({ path, use }) => use !== 'manifest' || path === one.manifests[0]);
	// Without a valid manifest, every flag would be missing.
	if (supervisor === 'static-pod' && image === undefined) {
		return [];
	}
	const place = (at: ReturnType<typeof placeIn>) => ({ path: at?.path, location: locateOn(machine, at) });
	const ofFlags = listFlags(supervisor === 'service' ? { ...readVariables(files), ...process?.flags, ...flags } : flags)
		// Only a process shows it: among the flags of a unit, the content of the file takes its place.
		.filter(([key]) => key !== '--config-file')
		.map(([key, value]): Entry => [key, { value, ...place(placeOfFlag(one, state, key.slice(2))) }]);
	const isComplete =
		isRead(state, 'files') &&
		(supervisor === 'static-pod' || process !== undefined || files.some(({ use }) => use === 'unit'));
	const home = place(placeIn(one, state, 'command:', '_ARGS=', 'ExecStart='));
	const ofFiles = [...Map.groupBy(files, ({ use }) => use)].flatMap(([use, alike]): Content[] => {
		const entries = alike.flatMap(file => (use === 'unit' ? readUnit : readFields)(file, machine));
		const start = place(alike[0] && { path: alike[0].path, text: '' });
		// The variables of an environment file are among the flags, and so are the plain keys of etcd's file.
		const others = entries.filter(([key]) => use !== 'etcd-config' || !(key in flags));
		return entries.length > 0 ? [{ component, kind: use, settings: new Map(others), home: start }] : [];
	});
	const named = one.paths.flatMap(({ path, namedBy }) =>
		path === undefined
			? []
			: readStamp(path, machine).map(([key, each]): Entry => [
					key,
					{ ...each, location: place(placeOfFlag(one, state, namedBy)).location },
				]),
	);
	return [
		{ component, kind: 'flags', settings: new Map(ofFlags), home, ...(!isComplete && { isPartial: true }) },
		...ofFiles,
		...(one.unit?.enabled
			? [
					{
						component,
						kind: 'unit state',
						settings: new Map([[one.unit.name, { value: one.unit.enabled }]]),
						isPartial: true,
					} as const,
				]
			: []),
		{ component, kind: 'named files', settings: new Map(named), isPartial: true },
	];
}

/** The flags in the environment files of the kubelet, whose unit may not have been read. */
function readVariables(files: readonly HostFile[]): Flags {
	const texts = files.filter(({ use }) => use === 'kubelet-flags').map(({ text }) => text);
	return flagValues(
		'kubelet',
		texts
			.join('\n')
			.replace(/#.*|^[ \t]*(?:export[ \t]+)?\w+=|["']/gm, ' ')
			.split(/\s+/),
	);
}

function readFields({ path, text, use }: HostFile, machine: Machine): Entry[] {
	const name = hostFileName(machine, path);
	const parsed = parseFile({ path: name, text });
	const [[config], [document]] = [parsed.configs, parsed.documents];
	if (
		!config ||
		!document ||
		config.errors.length > 0 ||
		use === 'kubelet-flags' ||
		(use === 'etcd-config' && !document.root)
	) {
		return [];
	}
	const set = manifestSetOf([parsed]);
	return (use === 'manifest' ? listPodFields : listFields)(toJson(config.root)).map(({ key, value, path: at }) => [
		key,
		{ value, path, location: locationOf({ path: name, ...document.find(at, 'key') }, set) },
	]);
}

function toJson(node: ConfigNode): Json {
	switch (node.kind) {
		case 'map':
			return Object.fromEntries(node.entries.map(({ key, value }) => [key, toJson(value)]));
		case 'list':
			return node.items.map(toJson);
		case 'scalar':
			return node.type === 'bool' ? /^(?:true|yes|on|y)$/i.test(node.text) : node.text;
	}
}

/** The flags of its command and of the variables of etcd and the kubelet are compared as flags. */
function readUnit({ path, text }: HostFile, machine: Machine): Entry[] {
	const directives = [...text.matchAll(/^[ \t]*([A-Z]\w+)[ \t]*=[ \t]*(.*?)\s*$/gm)];
	return directives.flatMap(([line, name = '', written = '']) => {
		const variables = splitWords(written).map(word => word.text.split(/=([^]*)/));
		const pairs = name === 'Environment' ? variables.map(([key, value]) => [`env ${key}`, value]) : [[name, written]];
		const location = locateOn(machine, { path, text: line.trim() });
		return pairs
			.filter(([key = '']) => !/^(?:ExecStart|Description|Documentation|env (?:ETCD|KUBELET)_\w+)$/.test(key))
			.map(([key = '', value = '']): Entry => [key, { value, path, location }]);
	});
}

function readStamp(path: string, { state }: Machine): Entry[] {
	const stamp = state.stamps?.find(each => each.path === path);
	const keys = stamp?.keys?.includes('unknown') ? undefined : stamp?.keys?.join();
	const content = stamp?.digest ?? keys;
	return [
		...(content === undefined ? [] : [[path, { value: content, isDigest: true, path }] as const]),
		...(stamp ? [[`${path} mode`, { value: stamp.mode, path }] as const] : []),
	];
}

/** What belongs to no single component. */
function readMachine(machine: Machine): Content[] {
	const { state } = machine;
	const { components, certificates, kubeconfigs, files, stamps, kernel = {}, cgroupVersion } = state;
	const named = new Set(components.flatMap(({ paths }) => paths.map(({ path }) => path)));
	const others = (stamps ?? []).filter(({ path }) => !named.has(path) && files.every(file => file.path !== path));
	const facts = (kind: string, entries: readonly Entry[]): Content => ({
		component: '',
		kind,
		settings: new Map(entries),
		isPartial: true,
	});
	const listing = (kind: string, all: readonly { readonly path: string }[]): Content[] =>
		state.isRoot && isRead(state, 'files')
			? [
					{
						component: '',
						kind,
						settings: new Map(all.map(({ path }) => [path, { value: '', path }])),
						listsFiles: true,
					},
				]
			: [];
	const credentials = [
		...certificates.flatMap(({ path, isAuthority, fingerprint, certificate, signedBy }): Entry[] => {
			// The kubelet signs its own serving certificate, with a time in its name.
			if (!certificate || (signedBy.length === 0 && certificate.subject.includes('@'))) {
				return [];
			}
			const hasKeys = readStamp(path, machine).some(([key]) => key === path);
			if (isAuthority) {
				return fingerprint === undefined || hasKeys ? [] : [[path, { value: fingerprint, isDigest: true, path }]];
			}
			return [
				[`${path} subject`, { value: certificate.subject, path }],
				[`${path} issuer`, { value: certificate.issuer, path }],
			];
		}),
		...kubeconfigs.flatMap(({ path, server }): Entry[] =>
			server === undefined ? [] : [[`${path} server`, { value: server, path }]],
		),
	];
	const system = [
		...Object.entries(kernel).map(([path, value]): Entry => [nameKernelSetting(path), { value }]),
		...(cgroupVersion ? [['cgroup', { value: `v${cgroupVersion}` }] as const] : []),
		...others.flatMap(({ path }) => readStamp(path, machine)),
	];
	const manifests = files.filter(({ use }) => use === 'manifest');
	const isServer = componentIn(state, 'kube-apiserver') !== undefined;
	return [
		facts('credentials', credentials),
		facts('system', system),
		...(isServer ? listing('manifests', manifests) : []),
		...(stamps ? listing(isServer ? 'files of a server' : 'files', others) : []),
	];
}
