import { t } from '../base/localize.ts';
import { allNamesOf } from '../base/name-list.ts';
import type { ActionStep } from '../model/shapes/action-shape.ts';

/** Consecutive steps on one host, and the hosts that follow with the same. */
interface Block {
	readonly steps: readonly ActionStep[];
	readonly others: string[];
}

/** Says once what is done on several hosts in the same way. The order of the work stays. */
export function withoutRepeatedSteps(steps: readonly ActionStep[]): ActionStep[] {
	const blocks: Block[] = [];
	for (const own of splitByHost(steps)) {
		const last = blocks.at(-1);
		const host = own[0]?.host;
		if (host !== undefined && last && own.every(canRepeat) && describe(own) === describe(last.steps)) {
			last.others.push(host);
		} else {
			blocks.push({ steps: own, others: [] });
		}
	}
	const shown: ActionStep[] = [];
	for (const { steps: own, others } of blocks) {
		const first = shown.length + 1;
		const last = shown.push(...own);
		if (others.length > 0) {
			const numbers = first === last ? t('step {0}', first) : t('steps {0} to {1}', first, last);
			const text =
				others.length === 1
					? t('Repeat {0} on {1}.', numbers, allNamesOf(others))
					: t('Repeat {0} on {1}, one host after the other.', numbers, allNamesOf(others));
			shown.push({ kind: 'run', text });
		}
	}
	return shown;
}

function splitByHost(steps: readonly ActionStep[]): ActionStep[][] {
	const starts = [...steps.keys()].filter(index => index === 0 || steps[index]?.host !== steps[index - 1]?.host);
	return starts.map((start, index) => steps.slice(start, starts[index + 1]));
}

/** What can cost data or a vote is written out for each host. */
export function canRepeat({ discardsData, isProof, effect }: ActionStep): boolean {
	return !discardsData && !isProof && effect !== 'interrupts' && effect !== 'stops';
}

/** Commands and values must be the same to the letter. Only the label of the host may differ. */
function describe(steps: readonly ActionStep[]): string {
	return JSON.stringify(
		steps.map(({ host, text, warning, commands }) => {
			const label = t('On {0}: {1}', host ?? '', '');
			return [host === undefined, text.startsWith(label) ? text.slice(label.length) : text, warning, commands];
		}),
	);
}
