import { t } from '../../base/localize.ts';
import { maskState } from '../../host/mask/mask-state.ts';
import { defined } from '../../host/state/answers.ts';
import { Episodes } from '../../logs/time/episodes.ts';
import { hasExpired } from '../../model/certificate-age.ts';
import type { Facts } from '../../model/facts.ts';
import type { Episode, HostCertificate, HostComponent, HostPart, HostReply, HostState } from '../../model/host.ts';
import { hostParts } from '../../model/shapes/host-shape.ts';
import { itemsOf, textOf } from '../../model/kubernetes.ts';
import { distributionIn } from '../../procedures/installation-signs.ts';
import { collectingMs, findTimes } from './log-tail.ts';
import { findComponents } from './node-components.ts';
import { readyStatusOf, type NodeEvidence } from './node-evidence.ts';
import { readKernel, type KernelFacts } from './read-kernel.ts';
import { findDisks, readCertificateText, readExpirations, readMemory, readMounts, readUptime } from './read-machine.ts';
import type { ReadOutput } from './read-output.ts';

/** The machines as a diagnosis would read them. `isDated`: more than the logs show that `now` is the time of collection. */
export function makeHosts(
	all: readonly NodeEvidence[],
	facts: Partial<Facts>,
	now: number,
	isDated: boolean,
): HostReply[] {
	const ends = all.map(({ streams }) =>
		streams.reduce(
			(end, { tail }) =>
				Math.max(
					end,
					findTimes(
						tail.slice(-20).map(({ text }) => text),
						now,
					).at(-1) ?? 0,
				),
			0,
		),
	);
	const collectedAt = (!isDated && ends.reduce((a, b) => Math.max(a, b), 0)) || now;
	return all.flatMap((evidence, index): HostReply[] => {
		// A collection takes a while, and reads one machine after the other.
		const end = ends[index] ?? 0;
		const state = makeState(evidence, facts, end > collectedAt - collectingMs ? end : collectedAt);
		const { name } = evidence;
		return state ? [name === undefined ? { name: state.hostname, state } : { name, destination: name, state }] : [];
	});
}

function textsOf({ lines }: ReadOutput): string[] {
	return lines.map(({ text }) => text);
}

/** Undefined if the evidence adds nothing to the objects. */
function makeState(evidence: NodeEvidence, facts: Partial<Facts>, now: number): HostState | undefined {
	const { name, node, outputs, streams, files } = evidence;
	const components = findComponents(evidence, facts, now);
	const kernel = readKernelLogs(evidence, now);
	const episodes = [...findEpisodes(evidence, now), ...(kernel?.episodes ?? [])];
	const certificates = findCertificates(evidence, now);
	const distribution = findVendor(evidence, facts) ?? findDistribution(components, [...files, ...certificates]);
	const hasEtcd = [...components, ...streams].some(({ component }) => component === 'etcd');
	const folders = [
		...(distribution === 'etcd' ? [] : ['/var/lib/kubelet', '/var/log']),
		...({ k3s: ['/var/lib/rancher'], rke2: ['/var/lib/rancher'], etcd: [] }[distribution as string] ?? [
			'/var/lib/containerd',
		]),
		...(hasEtcd && distribution !== 'rke2' ? ['/var/lib/etcd'] : []),
	];
	const disks = findDisks(outputs.map(textsOf).flatMap(readMounts), folders);
	const memory = outputs.map(output => readMemory(textsOf(output), output.command)).findLast(Boolean);
	const read: Partial<Record<HostPart, boolean>> = {
		processes: components.some(({ unit, log, origin }) => unit ?? log ?? origin),
		logs: components.some(({ log }) => log) || streams.some(({ component }) => component === 'etcd'),
		disks: disks.length > 0,
		memory: memory !== undefined,
		'kernel-log': kernel !== undefined,
	};
	const hasParts =
		read.processes === true || read.disks === true || read.memory === true || read['kernel-log'] === true;
	if (!hasParts && files.length + certificates.length === 0 && episodes.every(({ kind }) => kind === 'planned')) {
		return undefined;
	}
	return maskState(
		defined({
			hostname: name ?? t('the node'),
			nodeName: name,
			distribution,
			isRoot: true,
			isSaved: true,
			unread: hostParts.filter(part => !read[part]).map(part => ({ part, reason: t('This was not saved.') })),
			now,
			clockOffsetMs: 0,
			bootedAt: kernel?.bootedAt,
			disks,
			memory,
			oomKills: kernel?.oomKills ?? [],
			swaps: [],
			addresses: itemsOf(node, 'status', 'addresses').flatMap(each =>
				textOf(each, 'type')?.endsWith('IP') ? (textOf(each, 'address') ?? []) : [],
			),
			names: [],
			listeners: [],
			components,
			files: [...new Map(files.map(file => [file.path, file])).values()],
			certificates,
			kubeconfigs: [],
			episodes,
		}),
	);
}

/** Their nodes also have the files of kubeadm. */
function findVendor(
	{ node, units, streams, files }: NodeEvidence,
	{ savedObjects }: Partial<Facts>,
): 'talos' | 'openshift' | undefined {
	const isTalos =
		units.some(({ checks }) => checks) ||
		streams.some(({ owner }) => owner.unit === 'cri') ||
		textOf(node, 'status', 'nodeInfo', 'osImage')?.startsWith('Talos');
	const shown = [savedObjects?.distribution, distributionIn(files.map(({ path }) => path))];
	return isTalos ? 'talos' : shown.find(each => each === 'talos' || each === 'openshift');
}

function findDistribution(
	components: readonly HostComponent[],
	files: readonly { readonly path: string }[],
): HostState['distribution'] {
	const names = components.map(({ component }) => component);
	const rancher = (['k3s', 'rke2'] as const).find(
		name => names.includes(name) || files.some(({ path }) => path.includes(`/rancher/${name}/`)),
	);
	const isKubeadm = files.some(({ path }) =>
		/\/manifests\/kube-apiserver\.yaml$|\/kubeadm-flags\.env$|^\/etc\/kubernetes\/(?:pki\/|admin\.conf)/.test(path),
	);
	return rancher ?? (isKubeadm ? 'kubeadm' : names.join() === 'etcd' && components[0]?.unit ? 'etcd' : 'none');
}

/** dmesg and the journal have the same lines, so only the one with the most counts. */
function readKernelLogs({ outputs, streams }: NodeEvidence, now: number): KernelFacts | undefined {
	const upMs = outputs.map(({ lines }) => readUptime(lines[0]?.text ?? '')).findLast(Boolean);
	const logs = [
		...outputs.filter(({ isKernelLog }) => isKernelLog).map(({ kernel, file }) => ({ tail: kernel, file })),
		...streams.filter(({ component }) => component === 'kernel'),
	];
	const weigh = ({ oomKills, episodes }: KernelFacts): number => oomKills.length + episodes.length;
	return logs
		.map(({ tail, file }) => readKernel(tail, file, now, upMs && now - upMs))
		.sort((a, b) => weigh(b) - weigh(a))[0];
}

function findEpisodes({ streams, units }: NodeEvidence, now: number): Episode[] {
	const joined = new Episodes();
	const logged = streams.flatMap(({ episodes }) => episodes);
	// A bundle can have a log twice.
	const distinct = new Map(logged.map(each => [`${each.kind} ${each.last}`, each]));
	[...distinct.values()].sort((a, b) => a.first - b.first).forEach(each => joined.add(each));
	for (const { component, checks } of units) {
		checks?.failedAgesMs.forEach(ageMs =>
			joined.add({ kind: 'unhealthy', component, first: now - ageMs, last: now - ageMs, count: 1 }),
		);
	}
	return joined.list();
}

/** The files in these places are in use. Nobody verifies the certificate with which a kubelet serves. */
const inUse =
	/^\/etc\/kubernetes\/pki\/(?:etcd\/)?[\w-]+\.crt$|\/kubelet-client-current\.pem$|(?:k3s|rke2)\/(?:certs\/)?(?:agent|server)\/(?:tls\/)?(?:etcd\/)?[\w-]+\.crt$/;

function findCertificates({ outputs, node }: NodeEvidence, now: number): HostCertificate[] {
	const all = outputs.flatMap(output => {
		const path = /openssl x509\b.* -in (\/\S+)/.exec(output.command)?.[1] ?? output.file;
		const shown = inUse.test(path) ? readCertificateText(textsOf(output), path) : [];
		// A node that works does not use an expired file.
		const used = shown.filter(({ certificate }) => readyStatusOf(node) !== 'True' || !hasExpired(certificate, now));
		return [...readExpirations(textsOf(output)), ...used];
	});
	return [...new Map(all.map(each => [each.path, each])).values()];
}
