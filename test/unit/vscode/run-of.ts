import { checks } from '../../../src/etcd/checks/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { diagnose } from '../../../src/engine/diagnose.ts';
import type { Facts } from '../../../src/model/facts.ts';
import { identify } from '../../../src/model/members.ts';
import type { SessionRun } from '../../../src/vscode/session.ts';
import { factsOf, now } from '../../support/facts.ts';

/** A run with these facts in the session; the cluster is named after its key. */
export function runOf({ key, facts = {} }: { key: string; facts?: Partial<Facts> }): SessionRun {
	const collected = { facts: identify(factsOf(facts)), gaps: {} };
	const report = diagnose(checks, collected, defaultSettings, { name: key, takenAt: now });
	return {
		collected,
		report,
		judged: report,
		source: { key, name: key, kind: 'connection', skipVerify: false },
		files: new Map(),
	};
}
