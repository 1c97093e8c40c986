import assert from 'node:assert/strict';
import { chooseRules } from '../../../src/app/checks-for.ts';
import { judging } from '../../../src/app/judge.ts';
import { parseFilesOfHosts } from '../../../src/app/nodes/files-of-hosts.ts';
import { atOnce } from '../../../src/base/at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { settleTies } from '../../../src/engine/ties.ts';
import { causes as etcdCauses } from '../../../src/causes/etcd/index.ts';
import { etcdTies } from '../../../src/causes/etcd/ties.ts';
import { clusterCauses } from '../../../src/causes/index.ts';
import { clusterTies } from '../../../src/causes/ties.ts';
import type { Invariant } from '../invariant.ts';
import { findPlainRun } from '../judge-again.ts';

const reversed = [
	...settleTies(clusterCauses.toReversed(), clusterTies),
	...settleTies(etcdCauses.toReversed(), etcdTies),
];

/** The causes of a StatefulSet are copies, and those of logs are in neither list. */
function findPosition(cause): number {
	const position = reversed.includes(cause)
		? reversed.indexOf(cause)
		: reversed.findLastIndex(({ id }) => id === cause.id);
	return position < 0 ? reversed.length : position;
}

function* chooseReversed(collected, writer, only) {
	const rules = yield* chooseRules(collected, writer, only);
	return { ...rules, causes: rules.causes.toSorted((a, b) => findPosition(a) - findPosition(b)) };
}

function judgeReversed({ collected, report }) {
	const { hosts } = collected.facts;
	const loaded = { chooseRules: chooseReversed, hostFiles: hosts && parseFilesOfHosts(hosts), leadSources: [] };
	return atOnce(judging(collected, { name: '' }, { settings: defaultSettings, only: [] }, report.takenAt, loaded))
		.report;
}

/** After the first, independent causes of equal weight can stand in any order. */
function listShown(report): string[] {
	const [first, ...others] = explain(report).causes.map(({ cause }) => cause);
	return [first, ...others.sort()];
}

export const ties: Invariant = {
	title: 'A tie between causes is not decided by the order of their list',
	check(judged, count) {
		const run = findPlainRun(judged);
		if (!run?.report.causes.length) return;
		if (run.report.causes.length > 1) count('several candidates');
		assert.deepEqual(listShown(judgeReversed(run)), listShown(run.report));
	},
};
