import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { RoleRequired } from '../../connect/role-required.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import { CertificateRequired } from '../../operations/in-pods.ts';
import type { Plan } from '../../operations/plan.ts';

/** Adds what the user can do if a plan lacks access to the etcd of a Kubernetes cluster. */
export function withNextStep(error: unknown): never {
	if (error instanceof RoleRequired) {
		throw new ExpectedError([error.message, t('This role grants it:'), error.role.trimEnd()].join('\n'));
	}
	if (error instanceof CertificateRequired) {
		const advice = t('With --cacert, --cert and --key of etcd, Quorum connects to the members itself.');
		throw new ExpectedError(`${error.message} ${advice}`);
	}
	throw error;
}

/** A script that names a file must not succeed without it. */
export function refuseLocalFile({ exec }: ClusterState, plan: Plan, ...options: readonly unknown[]): void {
	if (exec && !plan.snapshotHost && options.some(option => option !== undefined)) {
		const reason = t(
			'etcdctl in the pod cannot save a snapshot on this machine. Without a file name and --keep, the plan saves it on the node.',
		);
		const advice = t('To download it, name the control plane nodes with --ssh.');
		throw new CertificateRequired([reason, advice, ...(exec.sshProblems ?? [])].join(' '));
	}
}
