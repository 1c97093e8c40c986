import type { Fix } from '../../model/fix.ts';

/** Makes a fix automatic if the program gets the same settings after it. `releaseOf`: the program whose release matters. */
export function automaticIfSame(isSame: boolean, fix: Fix | undefined, releaseOf?: string): Fix | undefined {
	return isSame && fix ? { ...fix, automatic: { reason: 'sameSettings', ...(releaseOf && { releaseOf }) } } : fix;
}

/** Makes a fix automatic if the program refuses the text, and the text can mean only one thing. */
export function automaticIfOnly(isOnly: boolean, fix: Fix | undefined, releaseOf?: string): Fix | undefined {
	return isOnly && fix ? { ...fix, automatic: { reason: 'onlyResult', ...(releaseOf && { releaseOf }) } } : fix;
}
