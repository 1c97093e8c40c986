import { answerFrom, sourceProperties, sourceWords } from '../evidence.ts';
import { tool } from '../tool.ts';

export default tool({
	name: 'read_logs',
	description:
		'Read the end of the log of a container or of a service on a node, without secrets. Without "log", it lists the logs. ' +
		`The logs of applications need the permission of the user. ${sourceWords}`,
	connects: true,
	properties: {
		...sourceProperties,
		log: { type: 'string', description: 'Name from the list, for example pod/kube-system/etcd-cp1/etcd' },
		contains: { type: 'string', description: 'Only lines, or names in the list, with this text' },
	},
	run: (input, host) =>
		answerFrom(input, host, async (evidence, signal) =>
			(await import('../readers/logs.ts')).answerLogs(evidence, input, { ...host, signal }),
		),
});
