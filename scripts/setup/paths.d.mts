export const root: string;
export const exeSuffix: string;
export function cacheDir(): string;
export function isExecutable(file: string): boolean;
export function which(command: string, path?: string): string | undefined;
export function toolsEnv(extra?: NodeJS.ProcessEnv): NodeJS.ProcessEnv;
