// These are models: each run leaves out facts of a recording of real programs, or reorders its replies.
import assert from 'node:assert/strict';
import fc from 'fast-check';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { headlineOf } from '../../../src/report/headline.ts';
import { parseRecording } from '../../../src/report/recording.ts';
import { fuzzRuns } from '../../support/fuzz-runs.ts';
import { readAllRecordings } from '../../support/recordings.ts';

const optional = ['metrics', 'pauses', 'peerConnections', 'health', 'podLogs', 'kubeEvents', 'leases', 'manifests'];
const replies = ['statuses', 'memberLists', 'metrics', 'pauses', 'serializableReads', 'linearizableReads', 'hosts'];

function judge({ facts, gaps, takenAt }) {
	const { report } = judgeRun({ facts, gaps }, { name: '' }, { settings: defaultSettings, only: [] }, takenAt);
	return decideVerdict(report);
}

/** As `--name=value`. */
function listFlagsInEffect({ id, name }, { statuses = [], memberLists = [], hosts = [] }) {
	const status = statuses.find(({ answer }) => answer?.memberId === id)?.answer;
	const listed = memberLists.flatMap(({ answer }) => answer?.members ?? []).find(member => member.id === id);
	const processes = hosts
		.flatMap(({ state }) => state?.components ?? [])
		.filter(({ component, process }) => component === 'etcd' && process?.flags.name === name);
	return [
		...(status ? [`--quota-backend-bytes=${status.quotaBytes}`, `--advertise-client-urls=${listed?.clientUrls}`] : []),
		...processes.flatMap(({ process }) => Object.entries(process.flags).map(([key, value]) => `--${key}=${value}`)),
	];
}

function assertStepsChangeSomething({ explained }, facts) {
	for (const { cause, steps } of explained.causes) {
		const stopped = new Set();
		for (const { kind, effect, members = [], setFlags, text } of steps) {
			const unchanged = members.filter(member =>
				setFlags?.every(flag => listFlagsInEffect(member, facts).includes(flag)),
			);
			assert.deepEqual(kind === 'restart' ? unchanged : [], [], `${cause}: ${text}`);
			members.filter(() => effect === 'stops' || kind === 'run').forEach(({ id }) => stopped.add(id));
			const running = members.filter(({ id }) => facts.statuses?.some(({ answer }) => answer?.memberId === id));
			assert.deepEqual(kind === 'start' ? running.filter(({ id }) => !stopped.has(id)) : [], [], `${cause}: ${text}`);
		}
	}
}

function assertFirstLineAgrees({ explained, firstLine: { status, cause }, level }) {
	const line = headlineOf(explained) ?? '';
	if (status === 'works' && cause?.impact === 'outage') {
		assert.ok(cause.effect, `An outage does not say what fails while reads work: ${line}`);
	}
	if (
		status === 'reads-fail' &&
		explained.causes.some(({ impact, isFallback }) => impact === 'outage' && !isFallback)
	) {
		assert.equal(cause.impact, 'outage', line);
	}
	assert.ok(!cause || level !== 'healthy', line);
	assert.ok(!cause?.after?.some(root => explained.causes.some(each => each.cause === root)), line);
}

describe('The report of any recording', function () {
	this.timeout(300_000);
	let recordings;
	before(() => {
		recordings = readAllRecordings();
	});

	it('has no step that changes nothing, and no cause that contradicts its first line', () => {
		let withSteps = 0;
		fc.assert(
			fc.property(fc.constantFrom(...recordings.keys()), fc.subarray(optional, { maxLength: 2 }), (name, missing) => {
				const recording = parseRecording(recordings.get(name));
				const facts = Object.fromEntries(Object.entries(recording.facts).filter(([key]) => !missing.includes(key)));
				const verdict = judge({ ...recording, facts });
				withSteps += Number(verdict.explained.causes.length > 0);
				assertStepsChangeSomething(verdict, facts);
				assertFirstLineAgrees(verdict);
			}),
			fuzzRuns(1000),
		);
		assert.ok(withSteps >= 30, `Only ${withSteps} recordings had a cause.`);
	});

	it('has the same first cause for another order of the members and hosts', () => {
		fc.assert(
			fc.property(fc.constantFrom(...recordings.keys()), fc.integer({ min: 1, max: 2 }), (name, shift) => {
				const recording = parseRecording(recordings.get(name));
				const rotated = replies.flatMap(key => {
					const list = recording.facts[key];
					return list ? [[key, [...list.slice(shift), ...list.slice(0, shift)]]] : [];
				});
				const facts = { ...recording.facts, ...Object.fromEntries(rotated) };
				assert.equal(judge({ ...recording, facts }).firstLine.cause?.cause, judge(recording).firstLine.cause?.cause);
			}),
			fuzzRuns(300),
		);
	});
});
