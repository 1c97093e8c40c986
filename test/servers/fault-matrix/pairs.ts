import assert from 'node:assert/strict';
import { diagnose } from '../../support/command-line.ts';
import { withHarms } from './harmed-cluster.ts';
import * as harms from './harms.ts';

/** A fault, and the cause that must name it. NAME stands for its member. */
type Named = readonly [harm: harms.Harm, says: string];

const named: readonly Named[] = [
	[harms.killed, 'NAME( and m\\d)? (is|are) not running'],
	[harms.frozen, 'NAME( and m\\d)? (is|are) not responding'],
	[harms.starved(1500, 300), 'the etcd process on NAME is short of CPU or is paused'],
	[harms.slowDisk(2000), 'the disk of NAME takes 2'],
	[harms.serverCertificate(-1), 'the server certificate of NAME expired'],
	[harms.foreignPeerCertificate, 'NAME has a peer certificate from another CA'],
	[harms.filled(0.8), 'space quota of 16 MiB'],
];

/** A fault and the index of its member. m0 is the leader. */
type Placed = readonly [...Named, member: number];

export type Pair = readonly [Placed, Placed];

/** Two members that do not respond are one cause. */
function areIndependent(pair: readonly Named[]): boolean {
	const having = (...wanted: readonly harms.Harm[]) => pair.filter(([harm]) => wanted.includes(harm)).length;
	return having(harms.killed, harms.frozen) < 2;
}

/** All pairs, in an order and with a choice of members that depend only on the seed. */
export function pairsFor(seed: number): Pair[] {
	let state = seed;
	const next = () => (state = (state * 48_271) % 2_147_483_647);
	return named
		.flatMap((first, index) => named.slice(index + 1).map(second => [first, second] as const))
		.filter(areIndependent)
		.map(([first, second]) => {
			const member = next() % 3;
			const pair: Pair = [
				[...first, member],
				[...second, (member + 1 + (next() % 2)) % 3],
			];
			return { rank: next(), pair };
		})
		.sort((a, b) => a.rank - b.rank)
		.map(({ pair }) => pair);
}

export function titleOf(pair: Pair): string {
	return pair.map(([{ name }, , member]) => `${member === 0 ? 'leader' : `m${member}`}: ${name}`).join('; ');
}

export async function assertBothNamed(pair: Pair): Promise<void> {
	const placed = pair.map(([harm, , member]) => [harm, member] as const);
	const { report } = await withHarms({}, placed, args => diagnose([...args, '--window', '5s']));
	const reasons = report.causes.map(each => ('because' in each ? String(each.because) : '')).join('\n');
	pair.forEach(([, says, member]) => assert.match(reasons, new RegExp(says.replace('NAME', `m${member}`))));
}
