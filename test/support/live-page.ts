import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { root } from '../../scripts/setup/paths.mjs';
import { replay } from '../../src/app/runs/replay.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { controlPlaneOf } from '../../src/kubernetes/analysis/control-plane.ts';
import { healthOf } from '../../src/report/health.ts';
import { liveBodyOf, type LiveView } from '../../src/report/page/live-page.ts';
import type { ReportedRun } from '../../src/report/run.ts';

/** `path` is that of a recording, from the root of the project. */
export function replayRun(path: string): ReportedRun {
	const bytes = readFileSync(join(root, path));
	// One from the lab is packed with the files of its nodes.
	const text = path.endsWith('.gz') ? JSON.parse(gunzipSync(bytes).toString())['recording.json'] : bytes.toString();
	const { report, collected } = replay(text, { settings: defaultSettings, only: [] });
	return { report, facts: collected.facts, controlPlane: controlPlaneOf(collected.facts), checks: [] };
}

/** The body of the page that the editor shows for a run. */
export function renderLive(run: ReportedRun, view: Partial<LiveView> = {}): string {
	const links = { actions: [{ label: 'Diagnose Again', href: 'command:diagnose' }], check: (id: string) => `#${id}` };
	return liveBodyOf(run, links, {
		key: 'prod',
		name: 'prod',
		health: healthOf(run.report),
		isOld: false,
		diagnosis: run,
		members: run.report.members,
		course: undefined,
		trends: undefined,
		formatTime: ms => new Date(ms).toISOString().slice(11, 19),
		status: 'live',
		notes: [],
		parts: [],
		access: undefined,
		...view,
	}).html;
}
