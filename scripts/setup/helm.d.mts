export function ensureHelm(): Promise<{ file: string; version: string; source: 'cache' | 'made' }>;
