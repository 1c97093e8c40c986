import { t } from '../../../base/localize.ts';
import { kubectl, manual } from '../../../model/action.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { named, type Family } from '../fleet.ts';
import { clusterApiCondition, isControlPlaneMachine } from '../objects.ts';
import { isInitializing } from '../progress.ts';
import { shortName, type Blocker } from './blocker.ts';
import type { Stage } from './machine.ts';

/** The suffix of each Secret, and the files in /etc/kubernetes/pki that have its tls.crt and tls.key. */
const authorities: readonly (readonly [suffix: string, certificate: string, key: string])[] = [
	['ca', 'ca.crt', 'ca.key'],
	['etcd', 'etcd/ca.crt', 'etcd/ca.key'],
	['proxy', 'front-proxy-ca.crt', 'front-proxy-ca.key'],
	['sa', 'sa.pub', 'sa.key'],
];

/** kubeadm needs the CA of a running Cluster for each new Machine. The controller says only "missing certificate". */
export function lostAuthorityOf(
	{ cluster, facts: { secrets } }: Family,
	{ machine, parts: [config] }: Stage,
): Pick<Blocker, 'kind' | 'shared' | 'because' | 'action'> | undefined {
	if (!secrets?.served || isInitializing(cluster) || config === undefined || !lacksCertificates(config)) {
		return undefined;
	}
	const { name, namespace = '' } = cluster.metadata;
	const needed = isControlPlaneMachine(machine) ? authorities : authorities.slice(0, 1);
	const lost = needed.find(([suffix]) => named(secrets, namespace, `${name}-${suffix}`).length === 0);
	if (lost === undefined) {
		return undefined;
	}
	const [suffix, certificate, key] = lost;
	const secret = `${name}-${suffix}`;
	return {
		kind: 'missing',
		shared: `Secret/${secret}`,
		because: t('{0} needs the certificates in Secret "{1}", which does not exist', shortName(config), secret),
		action: [
			manual(t('Restore the Secret from a backup. Set FILE to its manifest.'), {
				calls: [kubectl(`--namespace=${namespace}`, 'apply', '-f', { variable: 'FILE' })],
				warning: t('Do not generate new keys: the running nodes trust only the old ones.'),
			}),
			manual(
				t(
					'Without a backup, create it from /etc/kubernetes/pki of a control plane node: tls.crt is {0} and tls.key is {1}. Give it the label cluster.x-k8s.io/cluster-name={2}.',
					certificate,
					key,
					name,
				),
			),
		],
	};
}

function lacksCertificates(config: KubeObject): boolean {
	const condition = clusterApiCondition(config, 'CertificatesAvailable');
	return config.kind === 'KubeadmConfig' && condition !== undefined && condition.status !== 'True';
}
