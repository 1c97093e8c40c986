export function ensureWine(): Promise<{ wine: string; node: string }>;
