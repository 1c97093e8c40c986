import { byInstallation } from '../../procedures/remedy.ts';
import { about, often, slowness, withError } from './counting.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';

const diskSlow: Explanation = {
	id: 'etcd-disk-slow',
	kind: 'vague',
	counts: 'if-lasting',
	layer: 'etcd',
	because: 'the disk of {0} needs more than a second for an fsync of the WAL',
	remedy: byInstallation({
		usual:
			'Check the disk latency with `iostat -x 1`. Give etcd an SSD that it does not share with other busy programs.',
		talos:
			'Check the disk latency in the metrics of etcd. Give etcd an SSD that it does not share with other busy programs.',
	}),
};

/** Requests that are slow or fail, and the health of a member. */
export const etcdRequestRules: readonly LogRule[] = rulesOf(
	['etcd'],
	[
		...about('slow-disk', [
			{
				pattern:
					'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
				fields: ['to'],
			},
			{ pattern: 'slow fdatasync', ...diskSlow },
			{
				pattern: /^failed to send out heartbeat on time \(exceeded/,
				name: 'failed to send out heartbeat on time (3.4)',
			},
			{ pattern: /^server is likely overloaded$/, name: 'server is likely overloaded (3.4)' },
			{ pattern: /^sync duration of .*, expected less than/, name: 'sync duration (3.4)', ...diskSlow },
		]),
		...about('slow-requests', [
			{ pattern: 'apply request took too long', ...slowness, fields: ['prefix', 'request', 'error'] },
			{ pattern: 'request stats', ...slowness, fields: ['remote', 'response type', 'request content'] },
			{ pattern: /^trace\[\d+\] /, name: 'trace[…]', severity: 'info', often, fields: ['detail'] },
			{ pattern: / took too long \([^)]*\) to execute$/, name: 'took too long to execute (3.4)' },
			{ pattern: /^apply entries took too long /, name: 'apply entries took too long (3.4)' },
		]),
		...about('reads-waiting', [
			{ pattern: 'waiting for ReadIndex response took too long, retrying' },
			{ pattern: 'timed out waiting for read index response (local node might have slow network)' },
			{
				pattern:
					'ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader',
			},
			{ pattern: 'failed to get read index from Raft', ...withError },
			{ pattern: 'timed out sending read state' },
			{
				pattern: /^waiting for ReadIndex response took too long, /,
				name: 'waiting for ReadIndex response took too long (3.4)',
			},
			{
				pattern: /^timed out waiting for read index response /,
				name: 'timed out waiting for read index response (3.4)',
			},
		]),
		...about('requests-failing', [
			{ pattern: 'failed to apply request', fields: ['request', 'error'], defersToError: true },
			{ pattern: 'exceeded recommended request limit', severity: 'info' },
		]),
		...about('health-failing', [
			{ pattern: 'serving /health false; no leader' },
			{ pattern: 'serving /health false; Range fails', ...withError },
			{ pattern: '/health error', fields: ['output', 'error'] },
			{ pattern: 'Health check error', fields: ['path', 'reason', 'output'] },
		]),
		...about('file-descriptors', [
			{ pattern: '80% of file descriptors are used', fields: ['used', 'limit'] },
			{
				pattern: 'file descriptor limit of etcd process is too low; please set higher',
				severity: 'error',
				fields: ['limit'],
			},
		]),
	],
);
