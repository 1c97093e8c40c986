import { answerFrom, sourceProperties, sourceWords } from '../evidence.ts';
import { tool } from '../tool.ts';

export default tool({
	name: 'read_timeline',
	description:
		'Read what happened, the newest first: changes of files and objects, starts, crashes, the first of each warning and error, and outages that Quorum watched. ' +
		`Look for a change shortly before the first symptom. ${sourceWords}`,
	connects: true,
	properties: sourceProperties,
	run: (input, host) =>
		answerFrom(input, host, async (evidence, signal) =>
			(await import('../readers/history.ts')).answerTimeline(evidence, signal),
		),
});
