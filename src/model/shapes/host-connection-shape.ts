import * as v from 'valibot';
import { flag, text, type Infer } from '../../base/schema.ts';

/** `endpoint`: the server in a kubeconfig, often a load balancer. `api-server`: one API server, at its own address. */
const services = ['etcd-peer', 'etcd-client', 'endpoint', 'api-server', 'kubelet'] as const;
export type HostService = (typeof services)[number];

const outcomes = [
	'works',
	'unresolved',
	'no-route',
	'refused',
	/** No reply to the first packet. */
	'dropped',
	/** Small requests get a prompt reply, and large ones none. */
	'only-small',
	/** The certificate of the server is expired, or from another CA. */
	'untrusted',
	'wrong-name',
	'certificate-refused',
	'no-tls',
	'other-program',
	/** The server accepts the connection, and closes it. */
	'closed',
	/** The server accepts the connection, and sends nothing. */
	'no-response',
	/** It could not be tested, or two attempts failed in different ways. */
	'unknown',
] as const;
export type ConnectionOutcome = (typeof outcomes)[number];

/** A test from a host to a port of its cluster, with the credentials of the component that uses it. A failure occurred twice. */
export type HostConnection = Infer<typeof hostConnection>;
export const hostConnection = v.object({
	service: v.picklist(services),
	/** Scheme, host and port. */
	url: text,
	/** The name of the host, the node or the member at this URL. */
	target: v.exactOptional(text),
	/** A component of this host is configured to use it. */
	isNeeded: flag,
	outcome: v.picklist(outcomes),
	/** The error of the client. */
	detail: v.exactOptional(text),
	/** The address to which the host connected. */
	address: v.exactOptional(text),
	/** The file with the client certificate. */
	certificate: v.exactOptional(text),
	/** After a failure, if the target was read: whether one process of its program listened before and after the first attempt. */
	isListening: v.exactOptional(flag),
});
