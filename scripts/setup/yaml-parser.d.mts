export function ensureYamlParser(): Promise<{ file: string; version: string; source: 'cache' | 'made' }>;
