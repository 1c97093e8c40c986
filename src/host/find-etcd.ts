import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { programOf } from '../base/shell/shell-words.ts';
import { embeddedEtcdOf, type EmbeddedEtcd } from './embedded-etcd.ts';
import { isMember, setupOf, variablesIn, type EtcdSetup } from './etcd-setup.ts';
import type { HostFacts } from './host-facts.ts';
import { absolutePath, isInside } from './paths.ts';
import { linesOf } from './state/answers.ts';
import { rancherEtcdFolders, type Layout } from './state/layout.ts';
import { filesIn, livePodsOf, movedPodsOf, podOf, type EtcdPod } from './static-pods.ts';
import { defaultUnit, etcdUnitsOf, type EtcdUnit } from './systemd-unit.ts';

/** What the user says about the etcd of a host. */
export interface EtcdHints {
	/** Where its manifest was moved. */
	readonly manifestBackup?: string | undefined;
	readonly unit?: string | undefined;
	/** On the host. */
	readonly dataDir?: string | undefined;
}

export interface EtcdProcess extends EtcdSetup {
	readonly pid: number;
	readonly argv: readonly string[];
	/** Device and inode of the database that it has open. */
	readonly database: string | undefined;
}

/** The etcd of a host, among all that are set up or run there. */
export type FoundEtcd = {
	readonly process?: EtcdProcess | undefined;
	readonly setup: EtcdSetup;
} & (
	| {
			readonly supervisor: 'static-pod';
			readonly setup: EtcdPod;
			readonly liveManifests: readonly string[];
			readonly copies: readonly EtcdPod[];
	  }
	| { readonly supervisor: 'systemd'; readonly setup: EtcdUnit }
	| { readonly supervisor: 'k3s' | 'rke2' | 'none' }
);

/** Those of containers, too. */
export function processesOf(facts: HostFacts): EtcdProcess[] {
	const pids = linesOf(facts.get('processes')).flatMap(line => /^(\d+) \((?:etcd|k3s-server)\) /.exec(line)?.[1] ?? []);
	return pids.flatMap(subject => {
		const argv = (facts.ask('member', subject) ?? '').split('\0').filter(word => word !== '');
		const args = argv.slice(1);
		const variables = variablesIn(facts.get('variables', subject)?.split('\n') ?? []);
		const setup = setupOf(facts, { args, variables, directory: facts.get('directory', subject)?.trim() });
		const database = facts.get('database', subject)?.trim() || undefined;
		// A zombie has no arguments.
		return argv.length > 0 && isMember(args) ? [{ ...setup, pid: Number(subject), argv, database }] : [];
	});
}

/** `folder`: that of the kubelet's manifests. */
export function findEtcd(facts: HostFacts, layout: Layout, folder: string, hints: EtcdHints): FoundEtcd {
	const processes = processesOf(facts);
	const store = embeddedEtcdOf(facts, layout);
	const embedded = store === 'other' ? undefined : store;
	const isGenerated = ['/var/lib/rancher', ...(embedded ? [embedded.root] : [])].some(root => isInside(folder, root));
	const live = isGenerated ? [] : livePodsOf(facts, folder);
	const isNamed = hints.dataDir !== undefined && absolutePath(hints.dataDir) === embedded?.dataDir;
	if (embedded && hints.unit === undefined && (isNamed || (!embedded.isAssumed && live.length === 0))) {
		return foundEmbedded(facts, embedded, processes);
	}
	const [setup, ...others] = candidatesOf(facts, folder, live, processes, hints);
	const isChosen = [hints.unit, hints.dataDir, hints.manifestBackup].some(hint => hint !== undefined);
	const rivals = isChosen || store === 'other' ? [] : rivalsOf(facts, setup, embedded);
	if (setup && others.length + rivals.length > 0) {
		return several([...[setup, ...others].map(each => ('unit' in each ? each.unit : each.manifest.path)), ...rivals]);
	}
	if (!setup && embedded && !isChosen) {
		// Without any other etcd, a unit that is disabled is not one of a former installation.
		const isOnly = embedded.hasRun && processes.length === 0 && rivals.length === 0;
		return foundEmbedded(facts, { ...embedded, isAssumed: embedded.isAssumed && !isOnly }, processes);
	}
	if (!setup) {
		return hints.unit === undefined
			? withoutSupervisor(facts, processes, hints)
			: notFound(t('The unit {0} was not found.', hints.unit));
	}
	if ('unit' in setup) {
		const process = processes.find(({ pid }) => pid === setup.mainPid) ?? processOf(facts, setup, processes);
		// What a script passes to etcd is known only while it runs.
		const actual = process?.dataDir && (setup.isDataDirAssumed || setup.unclear) ? pathsOf(process) : {};
		return {
			supervisor: 'systemd',
			process,
			setup: verified(facts, declared({ ...setup, ...actual }, hints), process),
		};
	}
	const copies = live.filter(({ name, dataDir }) => name === setup.name || (dataDir && dataDir === setup.dataDir));
	const process = processOf(facts, setup, processes);
	const liveManifests = [...new Set([setup, ...copies].filter(each => each.manifest.isLive).map(pathOf))];
	const unclear = doubtAbout(facts, folder, setup, copies, process) ?? setup.unclear;
	return {
		supervisor: 'static-pod',
		process,
		liveManifests,
		copies,
		setup: verified(facts, declared({ ...setup, unclear }, hints), process),
	};
}

/** Beside the data of K3s or RKE2, either can be left from a former installation, unless only `setup` is in use. */
function rivalsOf(
	facts: HostFacts,
	setup: EtcdPod | EtcdUnit | undefined,
	embedded: EmbeddedEtcd | undefined,
): string[] {
	if (embedded && !embedded.isAssumed) {
		return [embedded.dataDir];
	}
	return rancherEtcdFolders(facts).flatMap(({ path }) => (setup && isInUse(setup) ? [] : path));
}

/** The setups that can be the cluster's etcd. Each rule narrows them down, unless none would remain. */
function candidatesOf(
	facts: HostFacts,
	folder: string,
	live: readonly EtcdPod[],
	processes: readonly EtcdProcess[],
	{ unit, manifestBackup, dataDir }: EtcdHints,
): (EtcdPod | EtcdUnit)[] {
	const units = etcdUnitsOf(facts, unit);
	if (unit !== undefined) {
		return units;
	}
	const named = manifestBackup && podOf(facts, manifestBackup, facts.ask('file', manifestBackup) ?? '', folder);
	const moved = named ? [named] : live.some(({ name }) => name === 'etcd') ? [] : movedPodsOf(facts, folder);
	const isWanted = (each: EtcdSetup) => dataDir !== undefined && each.dataDir === absolutePath(dataDir);
	const isOpen = (each: EtcdSetup) => processes.some(process => hasOpen(facts, process, each));
	const pods = [...Map.groupBy([...live, ...moved], ({ name }) => name).values()].flatMap(all => {
		const copies = narrow(all, ({ manifest }) => manifest.isLive);
		return narrow(narrow(copies, isOpen), isWanted).slice(0, 1);
	});
	const rules: ((each: EtcdPod | EtcdUnit) => boolean)[] = [
		isWanted,
		each => !('unit' in each) && named !== undefined && named !== '' && each.name === named.name,
		// Debian's package starts an etcd without peers, also if it was installed only for etcdctl.
		each =>
			each.flags['initial-advertise-peer-urls'] !== undefined ||
			!('unit' in each && each.dataDir?.endsWith('/default')),
		each => ('unit' in each ? each.unit === defaultUnit : each.name === 'etcd'),
	];
	const left = rules.reduce(narrow, [...units, ...pods]);
	// For one data directory, all describe the same member. If a unit and a pod compete for it, stopping one starts the other.
	const isContested = new Set(left.filter(isInUse).map(each => 'unit' in each)).size > 1;
	const isOneMember = left.every(each => each.dataDir === left[0]?.dataDir);
	return isOneMember && !isContested ? narrow(left, isInUse).slice(0, 1) : left;
}

function isInUse(setup: EtcdPod | EtcdUnit): boolean {
	return 'unit' in setup ? setup.mainPid > 0 : setup.manifest.isLive;
}

function narrow<T>(all: readonly T[], keep: (each: T) => boolean): T[] {
	return all.some(keep) ? all.filter(keep) : [...all];
}

function pathOf({ manifest }: EtcdPod): string {
	return manifest.path;
}

function pathsOf({ flags, configFile, dataDir, walDir }: EtcdSetup): EtcdSetup {
	return { flags, configFile, dataDir, walDir, isDataDirAssumed: true, unclear: undefined };
}

/** The kubelet starts any one of several manifests of a pod. */
function doubtAbout(
	facts: HostFacts,
	folder: string,
	pod: EtcdPod,
	copies: readonly EtcdPod[],
	process: EtcdProcess | undefined,
): string | undefined {
	const other = copies.find(({ dataDir }) => dataDir !== pod.dataDir);
	if (other && !(process && hasOpen(facts, process, pod))) {
		return t(
			'The kubelet reads both {0} and {1}, which have different data directories. Move the outdated one out of {2}.',
			pathOf(pod),
			pathOf(other),
			folder,
		);
	}
	const invalid = filesIn(facts, folder).find(
		({ subject, text }) =>
			(subject.endsWith('/etcd.yaml') || yamlNameIn(text) === pod.name) && !podOf(facts, subject, text, folder),
	);
	return invalid && t('The manifest {0} is invalid, or does not start etcd directly.', invalid.subject);
}

function yamlNameIn(text: string): string | undefined {
	return /^metadata:\n(?:[ \t].*\n)*? {2}name: (\S+)/m.exec(text)?.[1];
}

function hasOpen(facts: HostFacts, { database }: EtcdProcess, { dataDir }: EtcdSetup): boolean {
	return (
		database !== undefined &&
		dataDir !== undefined &&
		facts.ask('inode', `${dataDir}/member/snap/db`)?.trim() === database
	);
}

/** Paths do not identify a process, because each container has its own. */
function processOf(facts: HostFacts, setup: EtcdSetup, processes: readonly EtcdProcess[]): EtcdProcess | undefined {
	const isSame = ({ flags }: EtcdProcess) =>
		['name', 'initial-advertise-peer-urls'].every(flag => flags[flag] === setup.flags[flag]) &&
		flags['name'] !== undefined;
	return processes.find(each => hasOpen(facts, each, setup)) ?? processes.find(isSame);
}

/** The user's word replaces a guess or a gap, but not what the host clearly says. */
function declared<T extends EtcdSetup>(setup: T, { dataDir }: EtcdHints): T {
	if (dataDir === undefined || setup.dataDir === absolutePath(dataDir)) {
		return setup;
	}
	if (setup.dataDir === undefined || setup.isDataDirAssumed) {
		return { ...setup, dataDir: absolutePath(dataDir), isDataDirAssumed: true, unclear: undefined };
	}
	return { ...setup, unclear: t('etcd is set up with the data directory {0}, not {1}.', setup.dataDir, dataDir) };
}

/** A running etcd shows whether the directory is the right one. */
function verified<T extends EtcdSetup>(facts: HostFacts, setup: T, process: EtcdProcess | undefined): T {
	if (process?.database === undefined || setup.unclear !== undefined || hasOpen(facts, process, setup)) {
		return setup;
	}
	const unclear = t(
		'etcd (PID {0}) uses a database that is not in {1}. Its configuration was changed, or its files were moved or deleted.',
		process.pid,
		setup.dataDir ?? '',
	);
	return { ...setup, unclear };
}

function foundEmbedded(
	facts: HostFacts,
	{ program, dataDir, isAssumed }: EmbeddedEtcd,
	processes: readonly EtcdProcess[],
): FoundEtcd {
	const generated = setupOf(facts, { args: [`--config-file=${dataDir}/config`], variables: {} });
	const bare = { flags: { 'data-dir': dataDir }, dataDir, ...(isAssumed && { isDataDirAssumed: true }) };
	const setup = generated.unclear === undefined ? generated : bare;
	const server = processes.find(({ argv }) => programOf(argv[0]).startsWith('k3s'));
	return { supervisor: program, setup, process: processOf(facts, setup, processes) ?? server };
}

/** Only a process on a directory of the host counts: any pod on a node can run an etcd. */
function withoutSupervisor(facts: HostFacts, processes: readonly EtcdProcess[], hints: EtcdHints): FoundEtcd {
	const given = hints.dataDir === undefined ? undefined : declared<EtcdSetup>({ flags: {} }, hints);
	const [process, ...others] = processes.filter(each => hasOpen(facts, each, given ?? each));
	if (given || (process && others.length === 0)) {
		const setup = { ...(process && pathsOf(process)), ...given, flags: process?.flags ?? {} };
		return { supervisor: 'none', process, setup };
	}
	return notFound(
		forFrontEnd({
			commandLine: t(
				'It is not known where etcd keeps its data. Set "backedup_manifest", "unit" or "data_dir" in the hosts file.',
			),
			editor: t(
				'It is not known where etcd keeps its data. Name it with "backedup_manifest", "unit" or "data_dir" in a hosts file.',
			),
		}),
	);
}

function several(names: readonly string[]): FoundEtcd {
	return notFound(
		forFrontEnd({
			commandLine: t('Several etcd are set up: {0}. Set "unit" or "data_dir" in the hosts file.', names.join(', ')),
			editor: t(
				'Several etcd are set up: {0}. Select one with "unit" or "data_dir" in a hosts file.',
				names.join(', '),
			),
		}),
	);
}

function notFound(unclear: string): FoundEtcd {
	return { supervisor: 'none', setup: { flags: {}, unclear } };
}
