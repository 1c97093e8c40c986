/** The user went back or canceled. */
export const back = Symbol('back');
export const away = Symbol('away');
export type Left = typeof back | typeof away;

/** One step of a wizard: returns the updated draft. */
export interface Step<T> {
	/** Steps that do not apply are skipped. */
	applies(draft: T): boolean;
	/** A step that is rare, or that decides which others follow, has no number. */
	readonly isUncounted?: boolean;
	ask(draft: T, place: Place): Promise<T | Left>;
}

export interface Place {
	readonly title: string;
	/** Both are 1 for a step without a number. */
	readonly step: number;
	readonly totalSteps: number;
	readonly canGoBack?: boolean;
	/** Why the question is asked. */
	readonly reason?: string | undefined;
}

/** Runs the steps in order; going back keeps the answers. `undefined` if the user cancels. */
export async function takeSteps<T>(title: string, steps: readonly Step<T>[], empty: T): Promise<T | undefined> {
	const answer = await walk({ title }, steps, empty);
	return answer === back || answer === away ? undefined : answer;
}

/** Steps that follow another question. `back` if the user returns to it. The first one shows `reason`. */
export function takeFurtherSteps<T>(
	title: string,
	steps: readonly Step<T>[],
	draft: T,
	reason?: string,
): Promise<T | Left> {
	return walk({ title, canGoBack: true, reason }, steps, draft);
}

async function walk<T>(
	look: Pick<Place, 'title' | 'canGoBack' | 'reason'>,
	steps: readonly Step<T>[],
	first: T,
): Promise<T | Left> {
	let draft = first;
	const taken: Step<T>[] = [];
	// Steps that are skipped keep their number: which of them apply is known only later, and the total must not grow.
	const counted = steps.filter(({ isUncounted }) => !isUncounted);
	for (;;) {
		const next = steps.find(step => !taken.includes(step) && step.applies(draft));
		if (!next) {
			return draft;
		}
		const place = {
			...(taken.length === 0 ? look : { title: look.title, canGoBack: true }),
			...(next.isUncounted
				? { step: 1, totalSteps: 1 }
				: { step: counted.indexOf(next) + 1, totalSteps: counted.length }),
		};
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
