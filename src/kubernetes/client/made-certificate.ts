import type { EtcdCertificates } from './etcd-routes.ts';
import { demand } from './reviews.ts';
import { secretFields } from './secret-fields.ts';
import { makeClientCertificate } from '../../net/client-certificate.ts';
import { madeCertificate } from '../analysis/etcd/made-certificate.ts';
import { t } from '../../base/localize.ts';
import type { OpenCluster } from './open-cluster.ts';
import type { WorkloadName } from './workload-name.ts';

/**
 * Creates a client certificate for etcd, signed by the CA that Cluster API stores in a secret of the management
 * cluster. Only if the user chose it: the CA key gives full access to etcd. The key is read when it is needed, signs
 * one certificate that is valid for minutes, and is discarded. Neither is written or logged.
 */
export function certificateMadeFor({ client }: Pick<OpenCluster, 'client'>, cluster: WorkloadName): EtcdCertificates {
	const { secret, minutes, commonName } = madeCertificate(cluster.name);
	const where = { namespace: cluster.namespace, name: secret };
	return {
		note: t(
			'An etcd client certificate, valid for {0} {0|minute|minutes}, was issued in memory with the key in secret {1}.',
			minutes,
			`${where.namespace}/${secret}`,
		),
		async get(signal) {
			const wanted = { verbs: ['get'] as const, resource: 'secrets', namespace: where.namespace, names: [secret] };
			await demand(client, wanted, signal);
			const [ca, caKey] = await secretFields(client, where, ['tls.crt', 'tls.key'], signal);
			const authority = { cert: ca ?? Buffer.alloc(0), key: caKey ?? Buffer.alloc(0) };
			try {
				const about = { commonName, now: Date.now(), lifetimeMs: minutes * 60_000 };
				return { ca: authority.cert, ...(await makeClientCertificate(authority, about)) };
			} finally {
				authority.key.fill(0);
			}
		},
	};
}
