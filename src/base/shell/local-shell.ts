let isPowerShell = false;

/** Set once at startup. Git Bash and MSYS2 set `MSYSTEM`. */
export function setLocalShell(platform: string, env: Readonly<Record<string, string | undefined>>): void {
	isPowerShell = platform === 'win32' && env['MSYSTEM'] === undefined;
}

/** Whether the user types commands for this machine into PowerShell. Otherwise, it is a POSIX shell. */
export function usesPowerShell(): boolean {
	return isPowerShell;
}
