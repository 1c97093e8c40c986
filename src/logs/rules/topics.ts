import { etcdClientTopics } from './etcd-clients-topics.ts';
import { etcdDataTopics } from './etcd-data-topics.ts';
import { etcdMemberTopics } from './etcd-members-topics.ts';
import { etcdRequestTopics } from './etcd-requests-topics.ts';
import { etcdVersionTopics } from './etcd-versions-topics.ts';
import { programTopics } from './program-topics.ts';
import type { Topic } from './topic.ts';

const rows = [
	...etcdRequestTopics,
	...etcdMemberTopics,
	...etcdDataTopics,
	...etcdVersionTopics,
	...etcdClientTopics,
	...programTopics,
];

export const topics: readonly Topic[] = rows;

type NameIn<Id> = Id extends `log/${infer Name}` ? Name : never;

/** Last part of the ID of a log check; `normal` marks lines of a healthy program. */
export type LogTopic = NameIn<(typeof rows)[number]['id']> | 'normal';

const byName = new Map(topics.map(topic => [topic.id.slice('log/'.length), topic]));

/** Undefined for `normal`. */
export function findTopic(name: LogTopic | undefined): Topic | undefined {
	return byName.get(name ?? 'normal');
}
