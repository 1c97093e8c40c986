import assert from 'node:assert/strict';
import { explain } from '../../../src/engine/explain.ts';
import type { Invariant } from '../invariant.ts';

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

export function assertStepsChangeSomething(explained, facts) {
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

export const usefulSteps: Invariant = {
	title: 'No step changes nothing',
	check({ run }) {
		if (run) assertStepsChangeSomething(explain(run.report), run.collected.facts);
	},
};
