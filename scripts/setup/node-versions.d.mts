export const oldestNodeVersions: readonly string[];
export function ensureNode(version: string): Promise<string>;
export function ensureWindowsNode(version: string): Promise<string>;
