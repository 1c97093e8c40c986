import { t } from '../../base/localize.ts';
import { askForTarget } from '../evidence.ts';
import { reportAnswer } from '../report-answer.ts';
import { tool } from '../tool.ts';

const targets = ['endpoints', 'connection', 'context', 'recording'] as const;

export default tool({
	name: 'diagnose',
	description:
		'Diagnose an etcd cluster or a Kubernetes control plane: why requests fail or are slow, and what to do first. ' +
		'Connects to the cluster and only reads. Takes about 15 seconds. Set exactly one of endpoints, connection, context and recording; in VS Code, set none for the cluster that is shown. ' +
		'Options such as --route in the result are for the command line of the user. ' +
		'In the result, "cluster" says which cluster was checked. Read "summary" and "causes" first. Checks in "notChecked" could not run: that does not mean healthy.',
	connects: true,
	properties: {
		endpoints: {
			type: 'array',
			items: { type: 'string' },
			description: 'Client URLs of all etcd members, for example https://10.0.0.1:2379',
		},
		cacert: { type: 'string', description: 'With endpoints: path of the CA bundle used to verify server certificates' },
		cert: { type: 'string', description: 'With endpoints: path of the client certificate' },
		key: { type: 'string', description: 'With endpoints: path of the private key of the client certificate' },
		connection: { type: 'string', description: 'Name of a connection that the user saved in Quorum' },
		context: {
			type: 'string',
			description:
				"Name of a context in the user's kubeconfig. Checks the Kubernetes cluster, and its etcd if possible",
		},
		recording: {
			type: 'string',
			description: 'Path of a file saved by `quorum diagnose --record`. Nothing is contacted',
		},
	},
	run: async (input, host) => {
		const set = targets.filter(target => input[target] !== undefined);
		const shown = Object.keys(input).length === 0 ? host.findShown?.() : undefined;
		if (shown) {
			return reportAnswer({ ...shown.report, cluster: { ...shown.report.cluster, name: shown.name } }, host.version);
		}
		if (set.length !== 1) {
			throw await askForTarget(t('Set exactly one of endpoints, connection, context and recording.'), host);
		}
		const report = await host.diagnose(input);
		// Endpoints have no name of their own.
		const name =
			report.cluster.name ||
			(input.connection ?? input.context ?? input.endpoints?.join(', ') ?? input.recording ?? '');
		return reportAnswer({ ...report, cluster: { ...report.cluster, name } }, host.version);
	},
});
