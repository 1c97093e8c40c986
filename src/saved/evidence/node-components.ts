import { yamlObjectOf } from '../../host/etcd-setup.ts';
import { isInUse } from '../../host/state/components.ts';
import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { containerFlags, controlPlanePods, staticComponents } from '../../kubernetes/analysis/pods.ts';
import { runtimes } from '../../model/dependencies/programs.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostComponent, HostFile } from '../../model/host.ts';
import { conditionOf, fieldOf, isRow, textOf, type Json } from '../../model/kubernetes.ts';
import { findOwnPod, isOfPod, readyStatusOf, type NodeEvidence } from './node-evidence.ts';
import { findNotStarted } from './not-started.ts';
import { readContainers } from './read-units.ts';
import { dateAll, dateLog, makeService, makeStaticPod } from './saved-components.ts';
import type { LogStream } from './scan-log.ts';

const agents = ['kubelet', 'k3s', 'rke2'];
/** The log of a pod that has ended longer ago is left from an earlier role of the node, if the cluster does not list it. */
const leftOverMs = 3_600_000;

/** The components of a machine whose state is known. Those that the objects describe are left to the objects. */
export function findComponents(evidence: NodeEvidence, facts: Partial<Facts>, now: number): HostComponent[] {
	const { streams, units } = evidence;
	const ofServices = streams.filter(({ owner, component }) => !isOfPod(owner) && component !== 'kernel');
	const names = new Set([...units, ...ofServices].map(({ component }) => component));
	const services = [...names].flatMap(name => findService(name, evidence, ofServices, now) ?? []);
	const isReporting = ['True', 'False'].includes(readyStatusOf(evidence.node) ?? '');
	if (isReporting && !services.some(({ component }) => agents.includes(component))) {
		const agent = /\+(k3s|rke2)/.exec(textOf(evidence.node, 'status', 'nodeInfo', 'kubeletVersion') ?? '')?.[1];
		services.push(makeService(agent ?? 'kubelet', undefined, undefined, now));
	}
	const used = services.filter(one => !isLeftOver(one, services, evidence));
	const pods = staticComponents
		.filter(name => used.every(({ component }) => component !== name))
		.flatMap(name => findStaticPod(name, evidence, facts, now) ?? []);
	return [...used, ...pods];
}

function findService(
	name: string,
	{ name: host, node, units }: NodeEvidence,
	streams: readonly LogStream[],
	now: number,
): HostComponent | undefined {
	// RKE2 installs the units of both roles. Of one unit, the latest output with details counts.
	const rank = ({ unit, ageMs }: NodeEvidence['units'][number]): number =>
		Number(isInUse(unit)) * 2 + Number(ageMs !== undefined);
	const all = units.filter(({ component }) => component === name);
	const best = all.toSorted((a, b) => rank(a) - rank(b)).at(-1);
	const last = all.findLast(({ unit }) => unit.name.split('.')[0] === best?.unit.name.split('.')[0]);
	// Outputs that name no machine can be of several, so one that works does not end the fault in another.
	const failed =
		host === undefined
			? all.findLast(({ unit }) => unit.name === best?.unit.name && unit.active !== 'active')
			: undefined;
	const latest = last?.unit.active === 'active' ? (failed ?? last) : last;
	const unit = latest?.unit.active === best?.unit.active ? best : latest;
	const isWell = readyStatusOf(node) === 'True' && [...agents, ...runtimes].includes(name);
	if (isWell && (!unit || (unit.unit.active === 'active' && unit.checks?.failure === undefined))) {
		// Whatever its log says, the node works.
		return unit || !runtimes.includes(name) ? makeService(name, unit, undefined, now) : undefined;
	}
	const own = streams.filter(({ component }) => component === name);
	// On Talos, the other containerd runs only the services of Talos.
	const ofCri = own.filter(({ owner }) => owner.unit === 'cri');
	const excerpt = unit?.journal?.[0] && dateLog(unit.file, unit.journal, unit.journal[0].text, now);
	return makeService(name, unit, dateAll(ofCri.length > 0 ? ofCri : own, now).at(-1) ?? excerpt, now);
}

/** A unit that is installed, but that the node does not use. */
function isLeftOver(one: HostComponent, all: readonly HostComponent[], { node }: NodeEvidence): boolean {
	const { component, process, unit } = one;
	if (process) {
		return false;
	}
	const runsOneOf = (names: readonly string[]): boolean =>
		all.some(each => each.process && names.includes(each.component));
	// K3s and RKE2 contain all the others.
	if (runsOneOf(['k3s', 'rke2'])) {
		return true;
	}
	if (runtimes.includes(component)) {
		const used = textOf(node, 'status', 'nodeInfo', 'containerRuntimeVersion')?.replace('cri-o', 'crio');
		return used === undefined ? runsOneOf(runtimes) : !used.startsWith(component) && !used.startsWith('docker');
	}
	if (component === 'kubelet') {
		return false;
	}
	// `systemctl is-active` calls a unit inactive that does not exist.
	return agents.includes(component) ? runsOneOf(agents) : unit !== undefined && !isInUse(unit) && !one.log;
}

function findStaticPod(
	name: string,
	evidence: NodeEvidence,
	facts: Partial<Facts>,
	now: number,
): HostComponent | undefined {
	const { node, outputs, files } = evidence;
	const streams = evidence.streams.filter(({ owner, component }) => isOfPod(owner) && component === name);
	const pod = findOwnPod({ ...streams[0]?.owner, node: evidence.name ?? '' }, name, facts);
	const ofAgents = evidence.streams.filter(({ component }) => agents.includes(component));
	const notStarted = findNotStarted(name, evidence.name, ofAgents, now);
	const isBetterKnown = pod && isRow(pod) && notStarted !== undefined;
	const isJudged = pod && !isBetterKnown && controlPlanePods([pod]).length + etcdPodsIn([pod]).length > 0;
	// A kubelet that does not report leaves the status of its pods as it was.
	if (pod && readyStatusOf(node) !== 'Unknown' && (isJudged || conditionOf(pod, 'Ready')?.status === 'True')) {
		return undefined;
	}
	const listing = outputs
		.map(output => ({ output, rows: readContainers(output.lines) }))
		.findLast(({ rows }) => rows[0]);
	const rows = listing?.rows.filter(row => row.name === name) ?? [];
	const row = rows.find(({ isRunning }) => isRunning) ?? rows[0];
	const manifest = findManifest(name, files);
	const [current, ended] = [false, true].map(isEnded =>
		dateAll(
			streams.filter(({ owner }) => (owner.isPrevious ?? false) === isEnded),
			now,
		),
	);
	const isWhole = listing !== undefined && !/\||--(?:name|label|state|pod|id)\b/.test(listing.output.command);
	const found = makeStaticPod(
		name,
		{
			current: current?.at(-1),
			ended: ended ?? [],
			container: row && listing && { ...row, file: listing.output.file },
			isAbsent: isWhole && !row && manifest !== undefined,
			notStarted,
		},
		now,
	);
	const isOld = found?.process === undefined && now - (found?.log?.writtenAt ?? now) > leftOverMs;
	return found && !(isOld && facts.pods && !pod && !manifest) ? { ...found, ...manifest } : undefined;
}

function findManifest(name: string, files: readonly HostFile[]): Partial<HostComponent> | undefined {
	const file = files.find(
		({ use, path }) => use === 'manifest' && path.replace('/talos-', '/').endsWith(`/${name}.yaml`),
	);
	// Safe because YAML without tags is JSON.
	const container = fieldOf(yamlObjectOf(file?.text) as Json | undefined, 'spec', 'containers', 0);
	const image = textOf(container, 'image');
	return file && { manifests: [file.path], flags: containerFlags(container), ...(image !== undefined && { image }) };
}
