import { answerFrom, sourceProperties, sourceWords } from '../evidence.ts';
import { tool } from '../tool.ts';

export default tool({
	name: 'read_objects',
	description:
		'Read a Kubernetes object of any kind except Secret. Without "name", it lists the objects of the kind, and without "kind", the kinds. ' +
		`If a diagnosis has read them, there are also the kinds EtcdMember, Host and HostFile (manifests, units and configuration). ${sourceWords}`,
	connects: true,
	properties: {
		...sourceProperties,
		kind: { type: 'string', description: 'For example Pod or ClusterRoleBinding' },
		namespace: { type: 'string', description: 'Default: all' },
		name: { type: 'string', description: 'The name of one object, or a part of the names to list' },
	},
	run: (input, host) =>
		answerFrom(input, host, async (evidence, signal) =>
			(await import('../readers/objects.ts')).answerObjects(evidence, input, signal),
		),
});
