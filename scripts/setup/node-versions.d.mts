export const oldestNodeVersions: readonly string[];
export function ensureNode(version: string): Promise<string>;
