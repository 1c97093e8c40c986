import type { ApiHost } from './api-client.ts';
import { accessOfText } from './kube-access.ts';
import { secretFields } from './secret-fields.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { certificateMadeFor } from './made-certificate.ts';
import { openWithAccess, type OpenCluster } from './open-cluster.ts';
import type { WorkloadName } from './workload-name.ts';

export function workloadNameOf(text: string): WorkloadName {
	const [, namespace, name] = /^([^/]+)\/([^/]+)$/.exec(text) ?? [];
	if (namespace === undefined || name === undefined) {
		throw new ExpectedError(t('"{0}" is not a valid workload cluster name. Use NAMESPACE/NAME.', text));
	}
	return { namespace, name };
}

/**
 * Opens a workload cluster of Cluster API with the kubeconfig that its control-plane provider stores in a secret. The
 * kubeconfig is read again each time, because it is rotated, and is never written to disk.
 */
export async function openWorkload(
	{ client }: Pick<OpenCluster, 'client'>,
	{ namespace, name }: WorkloadName,
	host: ApiHost,
	signal: AbortSignal,
): Promise<OpenCluster> {
	const [kubeconfig] = await secretFields(client, { namespace, name: `${name}-kubeconfig` }, ['value'], signal);
	const { access, context } = await accessOfText(kubeconfig?.toString('utf8') ?? '');
	const opened = openWithAccess(access, { ...context, name: `${namespace}/${name}` }, host);
	return { ...opened, etcdCertificates: certificateMadeFor({ client }, { namespace, name }) };
}
