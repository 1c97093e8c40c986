export function ensurePowerShell(): Promise<string>;
