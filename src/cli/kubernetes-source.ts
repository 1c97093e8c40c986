import type { DiagnosisSource } from '../app/sources/source.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { workloadNameOf } from '../kubernetes/client/open-workload.ts';
import type { IsTyped } from './choose-source.ts';
import { accessFlags } from './connection-of.ts';
import { enterWithoutEndpoints } from './enter.ts';
import { ofEndpoints } from './etcdctl-flags.ts';
import type { Flags } from './flags.ts';
import { choiceOf } from './kubernetes-flags.ts';

export function readKubernetesSource(flags: Flags, isTyped: IsTyped): DiagnosisSource {
	const { route, workload } = flags;
	const { caFile, certFile, keyFile, serverName } = accessFlags(flags);
	// The variables of etcdctl are for another cluster.
	const etcd = isTyped('cert') && {
		...(caFile !== undefined && { caFile }),
		...(certFile !== undefined && { certFile }),
		...(keyFile !== undefined && { keyFile }),
		...(serverName !== undefined && { serverName }),
	};
	const reach = {
		route,
		...(etcd && { etcd }),
		makeCertificate: mayMakeCertificate(flags, isTyped),
		...(workload !== undefined && { workload: workloadNameOf(workload) }),
	};
	return { kind: 'kubernetes', choice: choiceOf(flags), reach };
}

/** Uses the key of a CA, so all of these options must be given. */
function mayMakeCertificate({ makeClientCertificate = false, workload, route }: Flags, isTyped: IsTyped): boolean {
	if (makeClientCertificate && (workload === undefined || route !== 'direct' || isTyped('cert'))) {
		throw new ExpectedError(
			t('--make-client-certificate requires --workload and --route direct, and cannot be combined with --cert.'),
		);
	}
	return makeClientCertificate;
}

/** The etcd that --namespace, --selector and --statefulset select. */
export async function readStatefulSetSource(flags: Flags, isTyped: IsTyped): Promise<DiagnosisSource> {
	const { namespace, selector, statefulset: name, readSecrets: readsSecrets, workload } = flags;
	if ([namespace, selector, name].includes('')) {
		throw new ExpectedError(t('--namespace, --selector and --statefulset must not be empty.'));
	}
	if (flags.manifests.length > 0 || flags.makeClientCertificate) {
		throw new ExpectedError(t('--manifests and --make-client-certificate do not apply to etcd in a StatefulSet.'));
	}
	// The variables of etcdctl are for another cluster.
	const typed = Object.entries(flags).filter(([option]) =>
		ofEndpoints.some(each => each === option && isTyped(each === 'password' ? 'user' : each)),
	);
	const given = await enterWithoutEndpoints({ ...Object.fromEntries(typed), timeout: flags.timeout });
	const route = isTyped('route') ? flags.route : 'metrics';
	const reach = { route, readsSecrets, ...(workload !== undefined && { workload: workloadNameOf(workload) }) };
	return { kind: 'statefulSet', choice: choiceOf(flags), selection: { namespace, selector, name }, reach, ...given };
}
