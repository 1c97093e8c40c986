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
import { parseRecording } from '../../../src/report/recording.ts';
import { listRecordings } from '../../support/recordings.ts';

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

function judge({ facts, gaps, takenAt }, choose) {
	const loaded = { chooseRules: choose, hostFiles: facts.hosts && parseFilesOfHosts(facts.hosts), leadSources: [] };
	return atOnce(judging({ facts, gaps }, { name: '' }, { settings: defaultSettings, only: [] }, takenAt, loaded))
		.report;
}

/** After the first, independent causes of equal weight can stand in any order. */
function listShown(report): string[] {
	const [first, ...others] = explain(report).causes.map(({ cause }) => cause);
	return [first, ...others.sort()];
}

describe('A tie between causes', () => {
	const causes = [{ id: 'open', isFallback: true }, { id: 'likely' }, { id: 'proved', isProved: true }] as never[];
	const settle = (...rules) => settleTies(causes, rules).map(({ id }) => id);

	it('goes to the higher grade, unless a rule says otherwise', () => {
		assert.deepEqual(settle(), ['proved', 'likely', 'open']);
		assert.deepEqual(settle({ winners: ['likely'], losers: ['proved'] }), ['likely', 'proved', 'open']);
	});

	it('cannot have rules that contradict each other, or name no cause', () => {
		const rule = { winners: ['likely'], losers: ['proved'] };
		assert.throws(() => settle(rule, { winners: ['proved'], losers: ['likely'] }), /beat each other/);
		assert.throws(() => settle({ ...rule, losers: ['prooved'] }), /No cause has the ID prooved/);
	});

	it('is not decided by the order of the list, in any recording', function () {
		this.timeout(300_000);
		let withSeveral = 0;
		for (const [name, text] of listRecordings()) {
			const recording = parseRecording(text);
			const report = judge(recording, chooseRules);
			if (report.causes.length > 0) {
				withSeveral += Number(report.causes.length > 1);
				assert.deepEqual(listShown(judge(recording, chooseReversed)), listShown(report), name);
			}
		}
		assert.ok(withSeveral >= 50, `Only ${withSeveral} recordings had several candidates.`);
	});
});
