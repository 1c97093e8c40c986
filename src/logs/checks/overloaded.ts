import { logCheck } from '../log-check.ts';

/** etcd rejects all requests while 5000 committed entries wait to be applied. */
export default logCheck({
	id: 'log/overloaded',
	title: 'Requests were rejected with "too many requests"',
	remedy: 'Find the client that writes the most, and check disk latency. Applied entries lag behind committed entries.',
	severity: 'error',
});
