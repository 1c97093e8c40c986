import type { Tool } from '../tool.ts';
import type { ToolName } from '../tool-names.ts';
import diagnose from './diagnose.ts';
import explainCheck from './explain-check.ts';
import inspectFiles from './inspect-files.ts';
import lintFiles from './lint-files.ts';
import readEvents from './read-events.ts';
import readLogs from './read-logs.ts';
import readObjects from './read-objects.ts';
import readTimeline from './read-timeline.ts';

export const tools: Readonly<Record<ToolName, Tool>> = {
	diagnose,
	inspect_files: inspectFiles,
	lint_files: lintFiles,
	explain_check: explainCheck,
	read_logs: readLogs,
	read_objects: readObjects,
	read_events: readEvents,
	read_timeline: readTimeline,
};
