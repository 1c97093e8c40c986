/** The user went back or canceled. */
export const back = Symbol('back');
export const away = Symbol('away');
export type Left = typeof back | typeof away;

/** One step of a wizard: returns the updated draft. */
export interface Step<T> {
	/** Steps that do not apply are skipped. */
	applies(draft: T): boolean;
	ask(draft: T, place: Place): Promise<T | Left>;
}

export interface Place {
	readonly title: string;
	readonly step: number;
	readonly totalSteps: number;
	/** The first step has a Back button, too. */
	readonly canLeave?: boolean;
}

/** Runs the steps in order; going back keeps the answers. `undefined` if the user cancels. */
export async function takeSteps<T>(title: string, steps: readonly Step<T>[], empty: T): Promise<T | undefined> {
	const answer = await walk({ title }, steps, empty);
	return answer === back || answer === away ? undefined : answer;
}

/** Steps that follow another question. `back` if the user returns to it. */
export function takeFurtherSteps<T>(title: string, steps: readonly Step<T>[], draft: T): Promise<T | Left> {
	return walk({ title, canLeave: true }, steps, draft);
}

async function walk<T>(
	look: Pick<Place, 'title' | 'canLeave'>,
	steps: readonly Step<T>[],
	first: T,
): Promise<T | Left> {
	let draft = first;
	const taken: Step<T>[] = [];
	for (;;) {
		const open = steps.filter(step => !taken.includes(step) && step.applies(draft));
		const next = open[0];
		if (!next) {
			return draft;
		}
		const place = { ...look, step: taken.length + 1, totalSteps: taken.length + open.length };
		const answer = await next.ask(draft, place);
		if (answer === away || (answer === back && taken.length === 0)) {
			return answer;
		}
		if (answer === back) {
			taken.pop();
		} else {
			taken.push(next);
			draft = answer;
		}
	}
}
