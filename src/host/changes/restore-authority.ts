import { hasExpired } from '../../model/certificate-age.ts';
import type { AuthorityChange } from '../../model/changes/machine-change.ts';
import { hostFileName, type HostCertificate, type HostComponent, type HostState } from '../../model/host.ts';
import { certificateAt, hasSignedAny, pathOf, resolveCertificatePath } from '../analysis/certificates.ts';
import { isRead, type Machine } from '../analysis/machine.ts';
import { certificateOf, listKubeadmFiles } from './kubeadm-files.ts';
import type { NodeInCluster } from './kubeadm-settings.ts';

/** A flag for a CA of etcd, and the one for a certificate that this CA usually signs. */
const flagsOfEtcd = [
	['peer-trusted-ca-file', 'peer-cert-file'],
	['trusted-ca-file', 'cert-file'],
] as const;

/**
 * The change that puts back the certificate of a CA, which is public. The present file must have signed no certificate of its host,
 * and the copy those that the CA is there for.
 */
export function restoreAuthority(path: string, node: NodeInCluster): AuthorityChange | undefined {
	const copy = findCopy(path, listLeaves(path, node.machine.state), node);
	return copy && restoreAuthorityFrom(copy, path, node.machine);
}

/** `restoreAuthority` with a copy that is already known. */
export function restoreAuthorityFrom(
	copy: Pick<AuthorityChange, 'der' | 'source'>,
	path: string,
	{ name, state }: Machine,
): AuthorityChange | undefined {
	const present = certificateAt(state, path);
	const leaves = listLeaves(path, state);
	const hasSigned = hasSignedAny(path, state);
	// With a key of its own, it is another CA, and its key would not fit the copy.
	if (!isRead(state, 'certificates') || hasSigned || present?.pair === 'matches' || leaves.length === 0) {
		return undefined;
	}
	return {
		kind: 'restore-authority',
		...placeCertificate(path, name, state),
		...copy,
		signed: leaves.map(leaf => leaf.path),
	};
}

/** What each change has that replaces a certificate file. */
export function placeCertificate(
	path: string,
	host: string,
	state: HostState,
): Pick<AuthorityChange, 'host' | 'components' | 'path' | 'backup'> {
	const components = state.components.filter(one => readsFile(one, path)).map(({ component }) => component);
	return { host, components, path, backup: `/var/lib/quorum/certificates-${state.now}` };
}

function readsFile({ paths }: HostComponent, path: string): boolean {
	return paths.some(each => each.path === path && !each.namedBy.startsWith('volume '));
}

/** The certificate files of the host that this CA should have signed. */
function listLeaves(path: string, state: HostState): HostCertificate[] {
	const ofKubeadm = listKubeadmFiles(state).filter(
		({ authority, phase }) => authority === resolveCertificatePath(path, state) && phase[0] === 'certs',
	);
	const ofEtcd = state.components.flatMap(one =>
		flagsOfEtcd.flatMap(([authority, leaf]) => (pathOf(one, authority) === path ? [pathOf(one, leaf)] : [])),
	);
	const all = [...ofKubeadm.map(file => certificateOf(file, state)), ...ofEtcd.map(leaf => certificateAt(state, leaf))];
	return [...new Set(all)]
		.filter(leaf => leaf !== undefined)
		.filter(({ certificate }) => certificate && !hasExpired(certificate, state.now));
}

/** The one that is embedded in a kubeconfig of the host, or the one that all other hosts have. */
function findCopy(
	path: string,
	leaves: readonly HostCertificate[],
	{ machine, others }: NodeInCluster,
): Pick<AuthorityChange, 'der' | 'source'> | undefined {
	const own = certificateAt(machine.state, path);
	const copies = others.flatMap(other => {
		const copy = certificateAt(other.state, path);
		// A host with the same fault has no vote.
		const isInUse = hasSignedAny(path, other.state);
		return copy?.certificate && isInUse ? [{ ...copy, source: hostFileName(other, path) }] : [];
	});
	const embedded = machine.state.kubeconfigs.flatMap(({ path: source, otherAuthority }) =>
		otherAuthority && leaves.every(leaf => otherAuthority.signed.includes(leaf.path))
			? [{ der: otherAuthority.der, source }]
			: [],
	);
	const named = copies.filter(copy => leaves.every(leaf => leaf.certificate?.issuer === copy.certificate?.subject));
	const [{ der, source } = {}] = [...embedded, ...named];
	const isAgreed = der !== undefined && der !== own?.der && copies.every(copy => copy.der === der);
	return isAgreed && source !== undefined ? { der, source } : undefined;
}
