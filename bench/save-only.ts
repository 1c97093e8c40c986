import { etcdExecutor } from '../src/operations/run/etcd/executor.ts';

/** For `snapshot.ts`: only saves a snapshot, without a plan and its verification. */
const [, , endpoint = '', clusterId = '', path = ''] = process.argv;
const { signal } = new AbortController();
const run = { deadline: signal, timeoutMs: 600_000, cancelled: signal, tell: () => undefined };
await etcdExecutor({}, clusterId).act({ kind: 'etcd', endpoint, call: { name: 'snapshot', path } }, run);
