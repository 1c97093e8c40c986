import { answerFrom, sourceProperties, sourceWords } from '../evidence.ts';
import { tool } from '../tool.ts';

export default tool({
	name: 'read_events',
	description: `Read Kubernetes events: warnings first, and of those the newest. ${sourceWords}`,
	connects: true,
	properties: {
		...sourceProperties,
		contains: { type: 'string', description: 'Only events with this text in their object, reason or message' },
	},
	run: (input, host) =>
		answerFrom(input, host, async (evidence, signal) =>
			(await import('../readers/history.ts')).answerEvents(evidence, input.contains, signal),
		),
});
