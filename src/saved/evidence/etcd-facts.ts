import { ExpectedError } from '../../base/errors.ts';
import type { Collected } from '../../engine/collect.ts';
import type { Found } from '../../etcd/import/found.ts';
import { mergeFound } from '../../etcd/import/merge.ts';
import { mayBeForeign, readForeign } from '../../etcd/import/read.ts';
import type { FactName } from '../../model/facts.ts';
import type { ReadOutput } from './read-output.ts';

/** The facts in the output of etcdctl and in the metrics of members. `answers` were found among the lines of logs. */
export function readEtcdFacts(outputs: readonly ReadOutput[], answers: readonly Found[], now: number): Collected {
	const gaps: Collected['gaps'] = {};
	const found = outputs.flatMap(output => [...readMetrics(output), ...readEtcdctl(output, gaps)]);
	const merged = found.length + answers.length > 0 ? mergeFound([...found, ...answers], now) : undefined;
	return { facts: merged?.facts ?? {}, gaps: { ...(answers.length > 0 && merged?.gaps), ...gaps } };
}

function readMetrics({ metrics, command, file, node }: ReadOutput): Found[] {
	if (metrics?.of !== 'etcd') {
		return [];
	}
	const asked = /https?:\/\/[^\s/'"@]+(?=\/metrics)/.exec(command)?.[0];
	// Each member has the same loopback address.
	const endpoint = asked === undefined || /\/\/(?:127\.|localhost|\[::1)/.test(asked) ? (node ?? file) : asked;
	const answer = { url: file, windowMs: 0, first: metrics.samples };
	return [{ kind: 'metrics', facts: { metrics: [{ endpoint, answer }] }, gaps: {} }];
}

const factsOfCommands: readonly (readonly [RegExp, FactName])[] = [
	[/member.list/, 'memberLists'],
	[/endpoint.status/, 'statuses'],
	[/endpoint.health/, 'linearizableReads'],
	[/alarm.list/, 'alarms'],
];

/** Adds to `gaps` why the output of a known command cannot be read. */
function readEtcdctl({ lines, command, file }: ReadOutput, gaps: Collected['gaps']): Found[] {
	const text = lines.map(line => line.text).join('\n');
	const fact = command.includes('etcdctl') ? factsOfCommands.find(([words]) => words.test(command))?.[1] : undefined;
	if (text.trim() === '' || (fact === undefined && !mayBeForeign(text))) {
		return [];
	}
	try {
		return readForeign(text, file);
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		// Without a command, it only looked like output of etcdctl.
		Object.assign(gaps, fact && { [fact]: error.message });
		return [];
	}
}
