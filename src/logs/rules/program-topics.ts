import { unlessManaged, composed } from '../../procedures/remedy.ts';
import { howToRead } from '../../procedures/node-remedies.ts';
import { remedies } from './remedies.ts';
import type { Topic } from './topic.ts';

export const programTopics = [
	/** The error can be that of a setting, a file or the disk. */
	{
		id: 'log/start-refused',
		title: 'Process failed to start',
		because: '{0} fails to start',
		remedy: 'Fix the error that it logs.',
		// K3s and RKE2 keep these files in the data directory of etcd.
		isHarmless: (_log, { details }) =>
			details.length > 0 &&
			details.every(({ field, value }) => field === 'filename' && ['config', 'name', 'tombstone'].includes(value)),
		severity: 'error',
		isOfAnyProgram: true,
	},
	/** The kernel kills the process without a line in its own log. */
	{
		id: 'log/out-of-memory',
		title: 'Process was killed because memory ran out',
		because: '{0} was killed because memory ran out',
		remedy: 'Give the host more memory, or raise the memory limit of the unit. Then check which process uses it.',
		severity: 'error',
		isOfAnyProgram: true,
	},
	/** Normal while a control plane starts; afterwards, nodes become NotReady and nothing is scheduled. */
	{
		id: 'log/api-server-unreachable',
		title: 'Component could not connect to the API server',
		because: '{0} cannot connect to the API server',
		remedy: unlessManaged(
			'Check that kube-apiserver is running on the address in the log line: `crictl ps -a --name kube-apiserver`, then its log. Then check the load balancer.',
			composed(
				'Check that the API server is running on the address in the log line, then the load balancer.',
				howToRead('kube-apiserver'),
			),
		),
		severity: 'error',
		isRepeated: true,
		isOfAnyProgram: true,
	},
	/** One value that the API server cannot decrypt fails every list of its resource. */
	{
		id: 'log/decryption-failing',
		title: 'API server cannot decrypt stored objects',
		because: 'the API server cannot decrypt stored objects',
		remedy:
			'Add the key or provider that encrypted the objects to the EncryptionConfiguration of every API server again. Do not delete the objects.',
		severity: 'error',
		isOfAnyProgram: true,
	},
	/** With the failure policy Fail, the API server rejects every request that the webhook must admit. */
	{
		id: 'log/webhook-failing',
		title: 'Admission webhook blocks requests',
		because: 'an admission webhook blocks requests',
		remedy: 'Check the pods, the Service and the certificate of the webhook.',
		severity: 'error',
		isRepeated: true,
		isOfAnyProgram: true,
	},
	/** The kubelet does not start a static pod whose manifest it cannot read, and no container log shows why. */
	{
		id: 'log/manifest-invalid',
		title: 'Kubelet cannot read a static pod manifest',
		because: 'the kubelet cannot read a static pod manifest',
		remedy: 'Correct the file. `quorum lint FILE` shows the line.',
		severity: 'error',
		isRepeated: true,
		isOfAnyProgram: true,
	},
	/** The node becomes NotReady, and its pods are not started or stopped any more. */
	{
		id: 'log/runtime-unhealthy',
		title: 'Container runtime is not responding to the kubelet',
		because: 'the container runtime is not responding to {0}',
		remedy: remedies.slowRuntime,
		severity: 'error',
		isRepeated: true,
		isOfAnyProgram: true,
	},
	/** The kubelet logs that the container exits, but not why; that is in the container's log. */
	{
		id: 'log/container-restarting',
		title: 'Control plane container restarts repeatedly',
		because: 'a container of the control plane exits again and again',
		remedy: unlessManaged(
			'Read the log of the last attempt: `crictl ps -a --name NAME`, then `crictl logs CONTAINER-ID`.',
			'Read the log of the last attempt: `kubectl logs POD --previous`, or the files of that pod in /var/log/pods on the node.',
		),
		severity: 'error',
		isRepeated: true,
		isOfAnyProgram: true,
	},
	/** K3s removes old revisions from SQLite or another SQL database. If that fails, the database grows, and each attempt gets slower. */
	{
		id: 'log/kine-compaction-failing',
		title: 'Compaction of the SQL datastore failed',
		because: '{0} cannot compact its SQL datastore',
		remedy:
			'Run `quorum diagnose` as root on the server: it shows how large state.db is, and how far compaction is behind. Check the latency of its disk. With an external database, check the load and the locks there.',
		severity: 'warning',
		isOfAnyProgram: true,
		endedBy: ['COMPACT compacted from …'],
	},
	/** K3s logs each query that takes a second or longer. With such delays, its components lose their leases, and it exits. */
	{
		id: 'log/kine-slow',
		title: 'Queries of the SQL datastore were slow',
		because: 'the SQL datastore of {0} is slow',
		remedy: remedies.slowDatastore,
		severity: 'warning',
		isOfAnyProgram: true,
	},
] as const satisfies readonly Topic[];
