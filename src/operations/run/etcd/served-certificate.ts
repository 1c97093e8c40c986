import { t } from '../../../base/localize.ts';
import { MemberClient } from '../../../etcd/client/member-client.ts';
import { certificateAge, defaultAgeLimits } from '../../../model/certificate-age.ts';
import type { Seen } from '../../executor.ts';
import type { MemberReader } from './member-reader.ts';

/** Whether a diagnosis would accept the dates of the certificate that a member serves. Needs a connection, not etcdctl in a pod. */
export async function askCertificateDate(client: MemberReader | undefined): Promise<Seen> {
	await client?.front();
	const certificate = client instanceof MemberClient ? client.handshake?.chain[0] : undefined;
	if (!client || !certificate) {
		return { holds: false, reported: t('Could not read the server certificate.') };
	}
	return {
		holds: certificateAge(certificate, Date.now(), defaultAgeLimits).severity === undefined,
		reported: t('{0} serves a certificate that expires on {1}.', client.endpoint, certificate.notAfter.slice(0, 10)),
	};
}
