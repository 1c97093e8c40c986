import { t } from '../../base/localize.ts';
import { isStopRequest, type Death } from '../../logs/process-death.ts';

const crashes: ReadonlySet<string> = new Set(['SIGABRT', 'SIGBUS', 'SIGFPE', 'SIGSEGV', 'SIGSYS', 'SIGTRAP']);

/** How the program `name` died, and where to look for the reason. */
export function describeDeath(name: string, death: Death): { readonly because: string; readonly advice: string } {
	const { signal, exitCode = 0 } = death;
	if (signal === undefined) {
		return {
			because: t('{0} exited with code {1}', name, exitCode),
			advice: t('Read its last lines of output, including stderr. Fix the error, then start it again.'),
		};
	}
	if (signal === 'SIGILL') {
		return {
			because: t('{0} crashed with {1}', name, signal),
			advice: t(
				'It has probably used an instruction that this CPU lacks. Compare its requirements, such as AVX, with the flags in /proc/cpuinfo. In a virtual machine, pass the CPU type of the host through.',
			),
		};
	}
	if (crashes.has(signal)) {
		return {
			because:
				signal === 'SIGSEGV'
					? t('{0} crashed with a segmentation fault (SIGSEGV)', name)
					: t('{0} crashed with {1}', name, signal),
			advice: t(
				'Check the kernel log of its host for memory and disk errors, and that the program is built for this CPU. Then start it again.',
			),
		};
	}
	if (signal === 'SIGKILL') {
		return {
			because: t('{0} was killed by {1}', name, signal),
			advice: t(
				'Check the kernel log of its host for an out-of-memory kill. If there is none, look for a failed liveness probe or a stop that timed out. Then start it again.',
			),
		};
	}
	return {
		because: isStopRequest(death)
			? t('{0} was stopped by {1}', name, signal)
			: t('{0} was killed by {1}', name, signal),
		advice: t('Find out what sent the signal. Unless it was stopped on purpose, start it again.'),
	};
}
