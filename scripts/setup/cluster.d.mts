export function assertClusterCanRun(): Promise<void>;
export function ensureCluster(): Promise<{ root: string; version: string }>;
