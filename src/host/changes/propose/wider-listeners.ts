import { parseAddress } from '../../../base/formats/ip.ts';
import { canonicalHost } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { nearest } from '../../../base/nearest.ts';
import type { HostComponent } from '../../../model/host.ts';
import { filesOf, type Machine } from '../../analysis/machine.ts';
import type { NodeSetup } from '../../state/node.ts';
import { readFileSettings } from '../settings/read-settings.ts';
import { scanSettings, toPlainName } from '../settings/scan-settings.ts';
import { readWrittenUrls, type WrittenUrl } from './written-urls.ts';

type Defaults = Readonly<Record<string, string>>;

const onAll: Defaults = { '--bind-address': '0.0.0.0' };
const ofRancher: Defaults = {
	...onAll,
	'etcd-arg --listen-metrics-urls': 'http://127.0.0.1:2381',
	'kube-controller-manager-arg --bind-address': '127.0.0.1',
	'kube-scheduler-arg --bind-address': '127.0.0.1',
};

/** The settings that say where a component listens, with their defaults. */
const listenSettings: Readonly<Record<string, Defaults>> = {
	etcd: {
		'--listen-client-urls': 'http://localhost:2379',
		'--listen-peer-urls': 'http://localhost:2380',
		'--listen-client-http-urls': '',
		'--listen-metrics-urls': '',
	},
	'kube-apiserver': onAll,
	'kube-controller-manager': onAll,
	'kube-scheduler': onAll,
	kubelet: { '--address': '0.0.0.0', '--healthz-bind-address': '127.0.0.1' },
	containerd: { 'grpc.tcp_address': '', 'metrics.address': '' },
	k3s: ofRancher,
	rke2: ofRancher,
};

type Setup = Pick<NodeSetup, 'components' | 'files'>;

/** A host as its files set it up before and after some edits. */
interface EditedSetup {
	readonly machine: Machine;
	readonly edits: readonly { readonly path: string; readonly before: string }[];
	readonly before: Setup;
	readonly after: Setup;
}

export interface WiderListener {
	readonly component: string;
	readonly setting: string;
	/** The URLs or addresses that are new. */
	readonly opened: readonly string[];
}

/** Where the components would listen after the edits, although their old files neither said nor meant so. */
export function listWiderListeners(edited: EditedSetup): WiderListener[] {
	const { machine, after } = edited;
	return after.components.flatMap(one =>
		Object.entries(listenSettings[one.component] ?? {}).flatMap(([setting, usual]) => {
			const old = readMeantValue(one, setting, edited) || usual;
			const opened = listOpened(old, readValue(one, setting, after) || usual, machine.state.addresses);
			return opened.length > 0 ? [{ component: one.component, setting, opened }] : [];
		}),
	);
}

export function warnOfWiderListeners(edited: EditedSetup): string[] {
	return listWiderListeners(edited).map(({ component, setting, opened }) =>
		t(
			'{0} on {1} will listen on {2} ({3}), where it does not listen with its present files. More clients can then reach it.',
			component,
			edited.machine.name,
			opened.join(', '),
			setting,
		),
	);
}

function readValue(one: HostComponent, setting: string, setup: Setup): string | undefined {
	// The flags of etcd have its variables and its file already.
	const files = one.component === 'etcd' ? [] : filesOf(one, setup).filter(({ use }) => use !== 'manifest');
	const settings = files.flatMap(({ path, text }) => readFileSettings(path, text, one.component));
	const written = settings.findLast(({ key }) => toPlainName(key) === toPlainName(setting));
	return one.flags[setting.replace(/^--/, '')] ?? written?.value;
}

/** A misspelled name, an invalid file or a unit that has lost its file keeps a written value from taking effect. */
function readMeantValue(
	one: HostComponent,
	setting: string,
	{ edits, before, after }: EditedSetup,
): string | undefined {
	const former = before.components.find(({ component }) => component === one.component);
	const value = former && readValue(former, setting, before);
	if (value !== undefined) {
		return value;
	}
	const texts = filesOf(one, after).map(({ path, text }) => edits.find(edit => edit.path === path)?.before ?? text);
	const scanned = scanSettings(texts.join('\n'));
	const name = toPlainName(setting);
	// The misspelling can be in the prefix of a variable.
	return scanned.get(nearest(name, scanned.keys(), 1) ?? nearest(`etcd${name}`, scanned.keys(), 1) ?? '');
}

/** `unusable`: no program can listen there, so it stands for one address of the host. */
type Reach = 'loopback' | 'address' | 'unusable' | 'all';

function judgeReach({ scheme, host, port }: WrittenUrl, addresses: readonly string[]): Reach {
	const canonical = canonicalHost(host);
	if (scheme.startsWith('unix') || /^127\.|^::1$/.test(canonical) || nearest(host, ['localhost'], 2)) {
		return 'loopback';
	}
	if (/^[0.]+$|^::$/.test(canonical) || (host === '' && port !== '')) {
		return 'all';
	}
	if (parseAddress(host)) {
		return addresses.map(canonicalHost).includes(canonical) ? 'address' : 'unusable';
	}
	return nearest(host, ['127.0.0.1'], 1) ? 'loopback' : 'unusable';
}

/** The items of `after` that no item of `before` serves, and that replace none of at least the same reach. `addresses` are the host's. */
export function listOpened(before: string, after: string, addresses: readonly string[]): string[] {
	const reachOf = (url: WrittenUrl): Reach => judgeReach(url, addresses);
	const isSameHost = (a: WrittenUrl, b: WrittenUrl): boolean => canonicalHost(a.host) === canonicalHost(b.host);
	const isSame = (a: WrittenUrl, b: WrittenUrl): boolean => isSameHost(a, b) && a.port === b.port;
	const old = readWrittenUrls(before);
	const present = readWrittenUrls(after);
	const gone = old.filter(url => !present.some(each => isSame(each, url)));
	const hasUnusable = gone.some(url => reachOf(url) === 'unusable');
	const opened: string[] = [];
	for (const url of present.filter(each => !old.some(former => isSame(former, each)))) {
		const reach = reachOf(url);
		const wasOnAll = old.some(each => reachOf(each) === 'all' && (each.port === url.port || gone.includes(each)));
		if (wasOnAll || (reach === 'loopback' && hasUnusable)) {
			continue;
		}
		const replaced =
			gone.find(each => isSameHost(each, url)) ??
			gone.find(each => reach === 'loopback' && reachOf(each) === 'loopback') ??
			gone.find(each => reach === 'loopback' || (reach !== 'all' && reachOf(each) === 'unusable'));
		if (replaced) {
			gone.splice(gone.indexOf(replaced), 1);
		} else {
			opened.push(url.text);
		}
	}
	return opened;
}
