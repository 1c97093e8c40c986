import type { Run } from '../../app/diagnosis.ts';
import { contains, parseAddress, parseSubnet } from '../../base/formats/ip.ts';
import { t } from '../../base/localize.ts';
import { compareVersions } from '../../base/version.ts';
import { findingsOf } from '../../engine/report.ts';
import { certificatesDirOf, resolveCertificatePath } from '../../host/analysis/certificates.ts';
import { componentIn, type Machine } from '../../host/analysis/machine.ts';
import { imageVersionOf } from '../../kubernetes/analysis/pods.ts';
import type { HostComponent, HostProcess, RancherState } from '../../model/host.ts';
import { findComponent, isWorking, listOtherMachines, type EditedHost } from './edited-host.ts';
import { listEditedSettings } from './effects/edited-settings.ts';
import { keepsAllKeys } from './effects/token-settings.ts';
import { findLastingOfEtcd, hasValue } from './lasting-etcd.ts';

type Topic = 'prefix' | 'encryption' | 'tokens' | 'ca' | 'services';

/** A flag whose effect stays in the data of the cluster. */
interface Lasting {
	readonly component: string;
	readonly flag: string;
	readonly topic: Topic;
	/** The file in `certificatesDir` that kubeadm names. */
	readonly usual?: string;
}

const [api, manager] = ['kube-apiserver', 'kube-controller-manager'];
const lastingFlags: readonly Lasting[] = [
	{ component: api, flag: 'etcd-prefix', topic: 'prefix' },
	{ component: api, flag: 'encryption-provider-config', topic: 'encryption' },
	{ component: api, flag: 'service-cluster-ip-range', topic: 'services' },
	{ component: api, flag: 'service-account-key-file', topic: 'tokens', usual: 'sa.pub' },
	{ component: api, flag: 'service-account-signing-key-file', topic: 'tokens', usual: 'sa.key' },
	{ component: api, flag: 'client-ca-file', topic: 'ca', usual: 'ca.crt' },
	{ component: manager, flag: 'service-account-private-key-file', topic: 'tokens', usual: 'sa.key' },
	{ component: manager, flag: 'cluster-signing-cert-file', topic: 'ca', usual: 'ca.crt' },
	{ component: manager, flag: 'cluster-signing-key-file', topic: 'ca', usual: 'ca.key' },
	{ component: manager, flag: 'root-ca-file', topic: 'ca', usual: 'ca.crt' },
];

/** Why the old files could not undo the edits. A return to the value that the cluster has used is no such change. */
export function findLastingChange(host: EditedHost, run: Run): string | undefined {
	const changed = lastingFlags.find(each => isChanged(each, host) && !isReturn(each, host, run));
	return (
		findLastingOfEtcd(host, run) ??
		findOtherVersion(host, run) ??
		findLastingOfRancher(host) ??
		(changed && t('The edit changes {0}. {1}', `--${changed.flag}`, explain(changed.topic)))
	);
}

function explain(topic: Topic): string {
	return {
		prefix: t('The API server would start with no objects, and the nodes would stop their pods.'),
		encryption: t(
			'What is written with the new keys cannot be read with the old ones. Follow "Encrypting Confidential Data at Rest" in the Kubernetes documentation.',
		),
		services: t(
			'Services would keep addresses from the new range. Follow "Kubernetes Default ServiceCIDR Reconfiguration" in the Kubernetes documentation.',
		),
		tokens: t(
			'Tokens that are signed with one key are rejected with the other. Follow "Manual Rotation of CA Certificates" in the Kubernetes documentation.',
		),
		ca: t(
			'Certificates and trust bundles from the other CA would stay in the cluster. Follow "Manual Rotation of CA Certificates" in the Kubernetes documentation.',
		),
	}[topic];
}

/** For a file: its path on the host, which a volume can also change. */
function valueOf({ flag, topic }: Lasting, component: HostComponent | undefined): string {
	const value = component?.paths.find(({ namedBy }) => namedBy === flag)?.path ?? component?.flags[flag] ?? '';
	return topic === 'prefix' ? value || '/registry' : value;
}

function isChanged(lasting: Lasting, host: EditedHost): boolean {
	const { before, after } = host;
	if (lasting.flag === 'service-account-key-file' && listEditedSettings(host).some(keepsAllKeys)) {
		return false;
	}
	const old = findComponent(before, lasting.component);
	return old !== undefined && valueOf(lasting, old) !== valueOf(lasting, findComponent(after, lasting.component));
}

function isReturn(lasting: Lasting, host: EditedHost, run: Run): boolean {
	const { component, flag, topic, usual } = lasting;
	const [old, now] = [findComponent(host.before, component), findComponent(host.after, component)];
	const value = now?.flags[flag] ?? '';
	const oldValue = old?.flags[flag] ?? '';
	if (value !== oldValue && isInUse(lasting, value, host, run)) {
		return true;
	}
	if (topic === 'services' && isRangeOfCluster(value, oldValue, host)) {
		return true;
	}
	if (value === '' || wasUsable(lasting, old)) {
		return false;
	}
	const hasUnreadable = findingsOf(run.report).some(({ check }) => check === 'kubernetes/objects-undecodable');
	const { state } = host.machine;
	const isRepair = oldValue !== '' || host.edits.some(({ before }) => hasValue(before, value));
	return (
		(usual !== undefined &&
			resolveCertificatePath(valueOf(lasting, now), state) === `${certificatesDirOf(state)}/${usual}`) ||
		(isRepair && !isWorking(host.machine, component)) ||
		(topic === 'encryption' && hasUnreadable)
	);
}

/** Whether the process on this host still runs with the value, or all those on the other hosts do. */
function isInUse({ component, flag }: Lasting, value: string, { machine, before }: EditedHost, run: Run): boolean {
	const hasIt = ({ flags }: HostProcess): boolean => (flags[flag] ?? '') === value;
	const own = findComponent(before, component)?.process;
	const others = listOtherMachines(machine, run).flatMap(({ state }) => componentIn(state, component)?.process ?? []);
	return (own !== undefined && hasIt(own)) || (others.length > 0 && others.every(hasIt));
}

/** Whether the program could start with the old value. If not, that value has left nothing in the cluster. */
function wasUsable({ flag, topic }: Lasting, old: HostComponent | undefined): boolean {
	const value = old?.flags[flag];
	if (!value || topic === 'prefix') {
		return Boolean(value);
	}
	if (topic === 'services') {
		return value.split(',').every(each => parseSubnet(each));
	}
	return old.paths.some(({ namedBy, found }) => namedBy === flag && found === 'file');
}

/** The controller manager has the same flag, and the certificate of the API server has the first address of the range. */
function isRangeOfCluster(range: string, oldRange: string, { machine, before }: EditedHost): boolean {
	const names = machine.state.certificates.flatMap(({ path, certificate }) =>
		path.endsWith('/apiserver.crt') ? (certificate?.names ?? []) : [],
	);
	const addresses = names
		.filter(name => !machine.state.addresses.includes(name))
		.flatMap(name => parseAddress(name) ?? []);
	const isCertified = (ranges: string): boolean => {
		const subnet = parseSubnet(ranges.split(',')[0] ?? '');
		return (
			subnet !== undefined && addresses.some(address => address.bits === subnet.bits + 1n && contains(subnet, address))
		);
	};
	const ofManager = findComponent(before, manager)?.flags['service-cluster-ip-range'];
	return isCertified(range) && (range === ofManager || !isCertified(oldRange));
}

function findOtherVersion(host: EditedHost, run: Run): string | undefined {
	const name = ['etcd', api].find(each => hasOtherVersion(each, host, run));
	return (
		name &&
		t(
			'The edit changes the version of {0}, which can convert its data so that the old version no longer reads it. Upgrade with your installer, such as kubeadm upgrade.',
			name,
		)
	);
}

function hasOtherVersion(name: string, { machine, before, after }: EditedHost, run: Run): boolean {
	const [old, now] = [findComponent(before, name), findComponent(after, name)];
	const programOf = (component?: HostComponent) => component?.paths.find(({ namedBy }) => namedBy === 'program');
	if (programOf(old)?.found === 'file' && programOf(now)?.found === 'file') {
		return programOf(old)?.path !== programOf(now)?.path;
	}
	if (!old || !now?.image || now.image === old.image) {
		return false;
	}
	const [was, wanted] = [imageVersionOf(old.image ?? ''), imageVersionOf(now.image)];
	if (was && wanted && compareVersions(was, wanted) === 0) {
		return false;
	}
	const hasRun = isWorking(machine, name) || machine.state.runtime?.images?.includes(old.image ?? '');
	return hasRun || !isImageOfCluster(now.image, name, machine, run);
}

/** Whether it is the latest image of the program on this host, or the one of all other hosts. */
function isImageOfCluster(image: string, name: string, machine: Machine, run: Run): boolean {
	const version = imageVersionOf(image);
	const repository = image.replace(/[:@][^/]*$/, '');
	const here = (machine.state.runtime?.images ?? []).filter(each => each.startsWith(`${repository}:`));
	const isLatestHere =
		version !== undefined &&
		here.includes(image) &&
		here.every(each => compareVersions(imageVersionOf(each) ?? version, version) <= 0);
	const elsewhere = listOtherMachines(machine, run).flatMap(({ state }) => componentIn(state, name)?.image ?? []);
	return isLatestHere || (elsewhere.length > 0 && elsewhere.every(each => each === image));
}

const lastingOfRancher: readonly string[] = [
	'data-dir',
	'datastore-endpoint',
	'cluster-init',
	'cluster-reset-restore-path',
	'disable-etcd',
	'secrets-encryption',
	'service-cidr',
];

/** The settings of K3s and RKE2, and those that they pass on, such as `etcd-arg wal-dir`. */
function listLasting({ settings }: RancherState): string[] {
	const passed = [
		...lastingFlags.map(({ flag }) => flag),
		'data-dir',
		'wal-dir',
		'initial-cluster',
		'force-new-cluster',
	];
	return Object.entries(settings).flatMap(([name, { values }]) =>
		lastingOfRancher.includes(name)
			? [`${name}=${values.join(',')}`]
			: values.filter(value => name.endsWith('-arg') && passed.includes(value.replace(/^-+|=.*/gs, ''))),
	);
}

function findLastingOfRancher({ machine, before, after, edits }: EditedHost): string | undefined {
	if (!before.rancher || !after.rancher) {
		return undefined;
	}
	const [old, now] = [listLasting(before.rancher), listLasting(after.rancher)];
	const wasHidden = (setting: string): boolean =>
		!isWorking(machine, machine.state.distribution) &&
		edits.some(
			edit =>
				edit.before.includes(setting.replace(/=.*/s, '')) && hasValue(edit.before, setting.replace(/^[^=]*=/, '')),
		);
	const added = now.find(setting => !old.includes(setting) && !wasHidden(setting));
	const removed = old.find(
		setting => !now.includes(setting) && !/^-*(?:force-new-cluster|cluster-reset)/.test(setting),
	);
	const setting = added ?? removed;
	return (
		setting &&
		t(
			'The edit changes {0}, whose effect stays in the data of the cluster. Follow the documentation of {1} for it.',
			setting.replace(/^-+|=.*/gs, ''),
			machine.state.distribution === 'k3s' ? 'K3s' : 'RKE2',
		)
	);
}
