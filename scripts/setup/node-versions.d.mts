export const oldestEditorNode: string;
export const node24Version: string;
export function ensureNode(version: string): Promise<string>;
export function ensureWindowsNode(version: string): Promise<string>;
