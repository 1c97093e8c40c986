import { readFileSync } from 'node:fs';
import { Etcd3 } from 'etcd3';
import { namedLocalhost } from '../../support/load.ts';

/** What `launchClient` passes to its script. */
export interface Access {
	readonly hosts: string[];
	/** The paths of the CA, the certificate and the key. */
	readonly tls?: readonly string[];
	readonly auth?: { username: string; password: string };
}

export function connect({ hosts, tls, auth }: Access): Etcd3 {
	const [rootCertificate, certChain, privateKey] = (tls ?? []).map(path => readFileSync(path));
	return new Etcd3({
		hosts,
		auth,
		...(tls && { credentials: { rootCertificate, certChain, privateKey }, grpcOptions: namedLocalhost }),
		defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + 2000 }),
	});
}
