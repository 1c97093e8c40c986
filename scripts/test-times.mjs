/** The recorded seconds of test files, by suite. They decide the order of a run and show drift, but never fail a test. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './setup/paths.mjs';

const timesFile = join(root, 'test', 'times.json');

export const readTimes = () => JSON.parse(readFileSync(timesFile, 'utf8'));

/** The time of each file that ran, or of the whole process if its suite has no files. */
function listMeasured(results) {
	return results.flatMap(({ job, seconds, fileSeconds }) => {
		const own = job.suite.spread ? fileSeconds : { [job.name]: seconds };
		return Object.entries(own).map(([name, each]) => ({ suite: job.suite.name, name, seconds: each }));
	});
}

/** Replaces the times of the suites that ran. Files below a quarter of a second get no entry. */
export function withMeasured(times, results) {
	const measured = listMeasured(results).toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
	const renewed = { ...times };
	for (const { suite } of measured) renewed[suite] = {};
	for (const { suite, name, seconds } of measured) {
		if (seconds >= 0.25) renewed[suite][name] = Number(seconds.toPrecision(2));
	}
	return renewed;
}

export function writeTimes(times) {
	writeFileSync(timesFile, `${JSON.stringify(times, undefined, '\t')}\n`);
}

/** How much slower than recorded most files were, which is the speed of this machine. */
function medianRatio(measured) {
	const known = measured.filter(({ recorded }) => recorded >= 1);
	const ratios = known.map(({ seconds, recorded }) => seconds / recorded).sort((a, b) => a - b);
	return ratios[Math.floor(ratios.length / 2)];
}

function describeTime({ name, seconds, recorded }) {
	const comparison = recorded === undefined ? 'no recorded time' : `${(seconds / recorded).toFixed(1)}× ${recorded} s`;
	return `    ${name}: ${seconds.toFixed(0)} s (${comparison})`;
}

/** Lines about the slowest files, and about those that have grown by more than the machine explains. */
export function describeTimes(results, times) {
	const measured = listMeasured(results)
		.map(each => ({ ...each, recorded: times[each.suite]?.[each.name] }))
		.sort((a, b) => b.seconds - a.seconds);
	const lines = ['Slowest:', ...measured.slice(0, 5).map(describeTime)];
	const ratio = medianRatio(measured);
	if (ratio === undefined) return lines;
	lines.push(`Most files took ${ratio.toFixed(1)}× their time in test/times.json.`);
	const grown = measured.filter(({ seconds, recorded = 0 }) => seconds > (1.5 * recorded + 3) * ratio);
	if (grown.length > 0) lines.push('Grown beyond that:', ...grown.slice(0, 10).map(describeTime));
	return lines;
}
