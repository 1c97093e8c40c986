export function ensureCodeServer(): Promise<{ node: string; serverMain: string; version: string; fresh: boolean }>;
