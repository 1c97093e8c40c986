/** Plans that the editor can open. */
export const repairs = [
	'compact',
	'renew',
	'defragment',
	'disarm',
	'free-space',
	'promote',
	'replace',
	'save-snapshot',
] as const;
export type Repair = (typeof repairs)[number];
