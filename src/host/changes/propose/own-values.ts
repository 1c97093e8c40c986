import { goBoolean } from '../../../base/formats/go-values.ts';
import { programOf } from '../../../base/shell/shell-words.ts';
import type { HostState } from '../../../model/host.ts';
import { componentIn } from '../../analysis/machine.ts';
import { listPartners } from '../../state/unnamed-files.ts';
import { findMisspelled, findValue, type KnownValue, type Subject } from './subject.ts';

type Pair = readonly [key: string, value: string | undefined];

/** What follows from the other settings of the host, and from its files and images. */
export function listOwnValues(subject: Subject): KnownValue[] {
	const pairs = [
		...listProbeValues(subject),
		...listPathValues(subject),
		...listMountValues(subject),
		...listKeyPairs(subject),
		...listImpliedValues(subject),
		...listImages(subject),
		findServiceRange(subject),
		['--data-dir', subject.one.component === 'etcd' ? subject.machine.state.unusedEtcdData?.path : undefined],
	];
	return pairs.flatMap(([key = '', value]) => (value ? [{ key, value, origin: 'own-files' }] : []));
}

/** The files that the host is known to have. */
export function listExistingFiles(state: HostState): string[] {
	const { components, certificates, kubeconfigs, files, stamps = [], nearbyFiles = [] } = state;
	const named = components.flatMap(({ paths }) => paths.filter(({ found }) => found === 'file'));
	const keys = certificates.filter(({ pair }) => pair === 'matches').map(({ path }) => path.replace(/\.crt$/, '.key'));
	const paths = [...named, ...certificates, ...kubeconfigs, ...files, ...stamps].flatMap(({ path }) => path ?? []);
	return [...new Set([...paths, ...keys, ...nearbyFiles])];
}

/** The probes of a container ask the same server. */
function listProbeValues(subject: Subject): Pair[] {
	const probes = ['liveness', 'readiness', 'startup'].filter(name =>
		subject.settings.some(({ key }) => key.startsWith(`${name}Probe.httpGet.`)),
	);
	return probes.flatMap(probe =>
		['host', 'port', 'scheme'].map((field): Pair => {
			const read = (name: string) => findValue(subject, `${name}Probe.httpGet.${field}`);
			const others = probes.filter(name => name !== probe).map(read);
			const isAgreed = new Set(others).size === 1 && (others.length > 1 || !read(probe));
			const isMisspelled = findMisspelled(read(probe) ?? '', listPortNames(subject)) !== undefined;
			return [`${probe}Probe.httpGet.${field}`, isAgreed || isMisspelled ? others[0] : undefined];
		}),
	);
}

function listPortNames({ settings }: Subject): string[] {
	return settings.filter(({ key }) => /^ports\[.*\]\.name$/.test(key)).map(({ value }) => value);
}

/** For a path that does not exist: a file with nearly that path, or the only one with its name. */
function listPathValues({ one, machine: { state } }: Subject): Pair[] {
	const existing = listExistingFiles(state);
	return one.paths.flatMap(({ namedBy, path, found }): Pair[] => {
		const written = namedBy === 'program' ? path : one.flags[namedBy];
		if (written === undefined || (path !== undefined && (found !== 'nothing' || path !== written))) {
			return [];
		}
		const [moved, second] = existing.filter(each => isInRenamedFolder(written, each));
		const meant = findMisspelled(written, existing) ?? (second === undefined ? moved : undefined);
		return [[namedBy === 'program' ? 'ExecStart' : `--${namedBy}`, meant]];
	});
}

/** Whether two paths differ only in an addition to the name of one folder, as `/etc/etcd-old/ca.crt` and `/etc/etcd/ca.crt` do. */
export function isInRenamedFolder(written: string, other: string): boolean {
	const [ours, theirs] = [written.split('/'), other.split('/')];
	const differing = ours.flatMap((name, index) => (name === theirs[index] ? [] : [index]));
	const [at = -1] = differing;
	const [name = '', otherName = ''] = [ours[at], theirs[at]];
	const isAddition = name.startsWith(otherName) && /^[-_.]/.test(name.slice(otherName.length));
	return ours.length === theirs.length && differing.length === 1 && isAddition;
}

/** A folder usually has the same path in the container as on the host. If the two nearly agree, a flag shows which is right. */
function listMountValues(subject: Subject): Pair[] {
	const isNamed = (folder: string): boolean =>
		folder !== '' && Object.values(subject.one.flags).some(path => path.startsWith(`${folder}/`));
	const names = subject.settings.filter(({ key }) => /^volumes\[.*\]\.name$/.test(key));
	return names.flatMap(({ value: name }) => {
		const keys = [`volumes[${name}].hostPath.path`, `volumeMounts[${name}].mountPath`];
		return keys.map((key, index): Pair => {
			const [own = '', other = ''] = [key, keys[1 - index] ?? ''].map(each => findValue(subject, each));
			const isNear = findMisspelled(own, [other]) !== undefined || isInRenamedFolder(own, other);
			// An empty mountPath is refused. An empty path on the host can have been any folder.
			return [key, (isNear || (own === '' && index === 1)) && isNamed(other) && !isNamed(own) ? other : undefined];
		});
	});
}

/** A certificate and its key usually have the same name. */
function listKeyPairs(subject: Subject): Pair[] {
	const existing = listExistingFiles(subject.machine.state);
	const prefixes = subject.one.component === 'etcd' ? ['', 'peer-'] : [];
	return prefixes.map((prefix): Pair => {
		const { flag, paths } = listPartners(subject.one.flags, prefix);
		return [`--${flag}`, paths.find(path => existing.includes(path))];
	});
}

/** For values that etcd refuses. It ignores the initial state once it has data, and asks for a certificate if it trusts a CA. */
function listImpliedValues(subject: Subject): Pair[] {
	const state = findValue(subject, '--initial-cluster-state');
	return [
		['--initial-cluster-state', state === undefined || ['new', 'existing'].includes(state) ? undefined : 'existing'],
		...['--', '--peer-'].map((prefix): Pair => {
			const key = `${prefix}client-cert-auth`;
			const isRefused = goBoolean(findValue(subject, key) ?? 'true') === undefined;
			return [key, isRefused && findValue(subject, `${prefix}trusted-ca-file`) ? 'true' : undefined];
		}),
	];
}

/** Only images that the node has. If it has one version of a program, that is the one that ran. */
function listImages(subject: Subject): Pair[] {
	const { one, settings, machine } = subject;
	const images = machine.state.runtime?.images ?? [];
	const [only, second] = images.filter(image => programOf(image).startsWith(`${one.component}:`));
	const isLost = one.supervisor === 'static-pod' && second === undefined;
	const named = settings.filter(({ key }) => /(?:^|_)image$|\.sandbox$/.test(key));
	const spelled = named.map(({ key, value }): Pair => [key, findMisspelled(value, images)]);
	const isSpelled = spelled.some(([key, value]) => key === 'image' && value !== undefined);
	return isLost && !isSpelled ? [['image', only]] : spelled;
}

/** The API server and the controller manager have the same range. */
function findServiceRange({ one, machine: { state } }: Subject): Pair {
	const twins: Readonly<Record<string, string>> = {
		'kube-apiserver': 'kube-controller-manager',
		'kube-controller-manager': 'kube-apiserver',
	};
	const flag = 'service-cluster-ip-range';
	return [`--${flag}`, componentIn(state, twins[one.component] ?? '')?.flags[flag]];
}

const hostPathTypes = ['DirectoryOrCreate', 'Directory', 'FileOrCreate', 'File', 'Socket'];

/** Values that most hosts have. Each one only corrects a misspelling of itself. */
export function listUsualValues({ one: { component }, settings }: Subject): KnownValue[] {
	const usual: Readonly<Record<string, readonly string[]>> = {
		User: [component],
		Group: [component],
		'--initial-cluster-state': ['new', 'existing'],
		Type: ['simple', 'exec', 'notify'],
		type: hostPathTypes,
		scheme: ['HTTP', 'HTTPS'],
		resolvConf: ['/etc/resolv.conf', '/run/systemd/resolve/resolv.conf'],
		containerRuntimeEndpoint: ['/run', '/var/run'].map(folder => `unix://${folder}/containerd/containerd.sock`),
		conf_dir: ['/etc/cni/net.d'],
		bin_dir: ['/opt/cni/bin', '/usr/lib/cni'],
		EnvironmentFile: ['/etc/default/etcd', '/etc/etcd/etcd.conf', '/etc/etcd.env'],
	};
	return settings.flatMap(({ key, name, value }) => {
		const [, values = []] = Object.entries(usual).find(([each]) => each === key || each === name) ?? [];
		const meant = findMisspelled(value, values);
		return meant === undefined ? [] : [{ key, value: meant, origin: 'spelling', isOnlyUsual: true }];
	});
}
