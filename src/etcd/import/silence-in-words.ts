import type { RequestFailure, Stage } from '../../model/facts.ts';

/** In this order: an error about a certificate often mentions the connection, too. */
const stages: readonly (readonly [pattern: RegExp, stage: Stage])[] = [
	[/x509|certificate|tls: |handshake/i, 'tls'],
	[/user name is empty|invalid auth token|invalid user|unauthenticated/i, 'authentication'],
	[/permission ?denied/i, 'permission'],
	[/etcdserver: |unhealthy result/i, 'etcd'],
	[/no such host|server misbehaving|ENOTFOUND|EAI_AGAIN/i, 'dns'],
	[
		/(connection|connect) ?(refused|reset)|ECONN(REFUSED|RESET)|E(HOST|NET)UNREACH|no route to host|dial tcp|^unreachable/i,
		'tcp',
	],
	[/deadline ?exceeded|timed? ?out|timeout|no answer within/i, 'deadline'],
];

/** Classifies an error message. If it is unknown, the stage stays open. */
export function silenceInWords(message: string): RequestFailure {
	const stage = stages.find(([pattern]) => pattern.test(message))?.[1];
	return stage ? { stage, message } : { stage: 'etcd', message, cause: 'omitted' };
}
