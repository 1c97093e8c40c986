import type { FileSystem, HostState, Listener } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { defined, linesOf, numberOf } from './answers.ts';

type Machine = Pick<
	HostState,
	| 'bootedAt'
	| 'bootId'
	| 'memory'
	| 'cpu'
	| 'oomKills'
	| 'swaps'
	| 'cgroupVersion'
	| 'addresses'
	| 'routes'
	| 'listeners'
	| 'isClockSynchronized'
>;

export function bootOf(facts: HostFacts): number {
	return Number(/\d+/.exec(facts.get('boot') ?? '')?.[0] ?? 0) * 1000;
}

export function addressesOf(facts: HostFacts): string[] {
	return linesOf(facts.get('addresses')).flatMap(line => / inet6? ([\da-f.:]+)/.exec(line)?.[1] ?? []);
}

/** What the kernel says about the machine. */
export function machineOf(facts: HostFacts): Machine {
	const boot = bootOf(facts);
	const [total, available] = ['MemTotal', 'MemAvailable'].map(name =>
		numberOf(new RegExp(`^${name}: +(\\d+)`, 'm').exec(facts.get('memory') ?? '')?.[1]),
	);
	const cgroups = mountsOf(facts).findLast(([, point]) => point === '/sys/fs/cgroup')?.[2];
	const synchronized = /=(yes|no)/.exec(facts.ask('clock', 'ntp') ?? '')?.[1];
	return defined({
		bootedAt: boot || undefined,
		bootId: facts.get('bootid')?.trim() || undefined,
		memory:
			total && available !== undefined ? { totalBytes: total * 1024, availableBytes: available * 1024 } : undefined,
		cpu: readCpu(facts.get('cpu') ?? ''),
		oomKills: linesOf(facts.get('kills')).flatMap(line => {
			const [, seconds, program] = /^\[ *([\d.]+)\].*Killed process \d+ \(([^)]*)\)/.exec(line) ?? [];
			const at = boot + Math.round(Number(seconds) * 1000);
			return program === undefined ? [] : [{ program, at, isOfCgroup: line.includes('Memory cgroup') }];
		}),
		swaps: linesOf(facts.get('swaps'))
			.slice(1)
			.map(line => line.split(/\s/, 1).join('')),
		cgroupVersion: cgroups === undefined ? undefined : cgroups === 'cgroup2' ? 2 : 1,
		addresses: addressesOf(facts),
		routes: readRoutes(facts.get('routes')),
		listeners: linesOf(facts.get('listeners')).flatMap(listenerOf),
		isClockSynchronized: synchronized === undefined ? undefined : synchronized === 'yes',
	});
}

/** A router has a route for each network that it knows. */
const maxRoutes = 6000;

function readRoutes(text: string | undefined): HostState['routes'] {
	const routes = linesOf(text).map(line => {
		const refusal = /^(?:blackhole|unreachable|prohibit)\b/.exec(line)?.[0];
		const [to = '', ...words] = line.split(' ').slice(refusal ? 1 : 0);
		const after = (word: string): string | undefined =>
			words.includes(word) ? words[words.indexOf(word) + 1] : undefined;
		return defined({ to, via: after('via'), device: after('dev'), refusal });
	});
	return text === undefined || routes.length > maxRoutes ? undefined : routes;
}

function readCpu(text: string): HostState['cpu'] {
	const [, cores, load] = /^([1-9]\d*)\n(\d+\.\d+) /.exec(text) ?? [];
	// This is read once, and the requests that it must account for are sent over a longer time than 10 s.
	const waits = /^some avg10=(\d+\.\d+) avg60=(\d+\.\d+)/m.exec(text)?.slice(1).map(Number);
	return cores === undefined
		? undefined
		: { cores: Number(cores), load: Number(load), ...(waits && { waitPercent: Math.max(...waits) }) };
}

function listenerOf(line: string): Listener[] {
	const [, address, port] = /^(.*):(\d+)$/.exec(line.split(/\s+/)[3] ?? '') ?? [];
	const [, program, pid] = /\(\("([^"]*)",pid=(\d+)/.exec(line) ?? [];
	return address === undefined
		? []
		: [defined({ address: address.replace(/[[\]]|%.*/g, ''), port: Number(port), pid: numberOf(pid), program })];
}

function mountsOf(facts: HostFacts): string[][] {
	return linesOf(facts.get('mounts')).map(line => line.split(' '));
}

/** A folder that does not exist counts for the file system on which it would be created. */
export function disksOf(facts: HostFacts, folders: readonly string[]): FileSystem[] {
	const disks = new Map<string, FileSystem>();
	for (const folder of new Set(folders)) {
		const [blocks, inodes] = linesOf(facts.ask('disk', folder)).map(line =>
			/ (\d+) +\d+ +(-?\d+) +\S+ +(\/.*)$/.exec(line),
		);
		const mountPoint = blocks?.[3];
		if (blocks && mountPoint !== undefined) {
			const options = mountsOf(facts).findLast(([, point]) => point === mountPoint)?.[3] ?? '';
			disks.set(
				mountPoint,
				defined({
					mountPoint,
					folders: [...(disks.get(mountPoint)?.folders ?? []), folder],
					totalBytes: Number(blocks[1]) * 1024,
					availableBytes: Math.max(0, Number(blocks[2])) * 1024,
					inodes:
						inodes && Number(inodes[1]) > 0 ? { total: Number(inodes[1]), available: Number(inodes[2]) } : undefined,
					isReadOnly: options.split(',').some(option => option === 'ro' || option === 'emergency_ro'),
				}),
			);
		}
	}
	return [...disks.values()];
}
