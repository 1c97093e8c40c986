import { nearest } from '../../../base/nearest.ts';
import { kubernetesFlagNames } from './kubernetes-flags.ts';

const guesses = new Map<string, string | undefined>();
const maxGuesses = 2000;

/**
 * The flag of a component that an unknown one was probably meant to be. Cached, because the search compares hundreds of
 * names, and each keystroke asks again for all unknown flags of its document.
 */
export function guessFlag(
	component: string,
	minor: number | undefined,
	flag: string,
	maxErrors?: number,
): string | undefined {
	const key = [component, minor, maxErrors, flag].join(' ');
	if (!guesses.has(key)) {
		if (guesses.size >= maxGuesses) {
			guesses.clear();
		}
		guesses.set(key, nearest(flag, kubernetesFlagNames(component, minor), maxErrors));
	}
	return guesses.get(key);
}
