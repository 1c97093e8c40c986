import type { Ran } from '../../../net/route/command.ts';

/** The line of a failed script that says why. kubeadm ends with a hint at its stack trace. */
export function errorOf({ stderr }: Ran): string {
	const lines = stderr
		.trim()
		.split('\n')
		.filter(line => !line.includes('stack trace'));
	return lines.findLast(line => /error|cannot|no space/i.test(line)) ?? lines.at(-1) ?? '';
}
