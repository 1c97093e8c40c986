import { logCheck } from '../log-check.ts';

/** etcd closes the connection of a client that sends keepalive pings too often, with all its watches. */
export default logCheck({
	id: 'log/clients-impatient',
	title: 'Clients send keepalive pings too often',
	remedy:
		'Set --grpc-keepalive-min-time no longer than the keepalive interval of the clients, or increase that interval.',
	severity: 'warning',
});
