/** Separate from the tools, so that the editor can register them at startup without loading them. */
export const toolNames = [
	'diagnose',
	'inspect_files',
	'lint_files',
	'explain_check',
	'read_logs',
	'read_objects',
	'read_events',
	'read_timeline',
] as const;

export type ToolName = (typeof toolNames)[number];
