import { describeShape } from '../etcd/shape.ts';
import { inTurn } from '../in-turn.ts';
import { Random } from '../random.ts';
import { Administrator } from './administrator.ts';
import { act, drawAction, drawFault, drawPast, drawShape, type Action } from './draw.ts';
import { listServing, type Violation } from './invariant.ts';
import { judge, type Outcome } from './judge.ts';
import { HistoryLab } from './lab.ts';

export interface HistoryDrill {
	readonly name: string;
	readonly shape: string;
	readonly past: readonly string[];
	readonly fault: string;
	readonly action: Action;
	readonly outcome: Outcome;
	readonly violations: readonly Violation[];
	readonly namedLosses: readonly string[];
	/** The members that answer linearizable reads. */
	readonly serving: { readonly before: readonly string[]; readonly after: readonly string[] };
	readonly transcript: string;
}

/** Runs one drill in a new lab. Fails if its past or its fault cannot be set up. */
export async function runHistory(name: string, seed: string): Promise<HistoryDrill> {
	const random = new Random(seed);
	const shape = drawShape(random);
	const action = drawAction(random);
	const lab = await inTurn(() => HistoryLab.start(shape));
	try {
		const administrator = new Administrator(lab);
		const stage = { lab, administrator, random };
		const past = await drawPast(stage);
		const fault = await drawFault(stage, action);
		const { before, after, violations, outcome } = await judge(lab, administrator, check => act(stage, action, check));
		const serving = {
			before: listServing(before).map(host => host.name),
			after: listServing(after).map(host => host.name),
		};
		const { namedLosses, transcript } = administrator;
		const course = { name, shape: describeShape(shape), past, fault, action };
		return { ...course, outcome, violations, namedLosses, serving, transcript };
	} finally {
		await lab.close();
	}
}
