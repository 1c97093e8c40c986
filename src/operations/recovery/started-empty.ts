import { t } from '../../base/localize.ts';
import { tlsFilesOf } from '../../host/leader.ts';
import type { SnapshotRecord } from '../../storage/analysis/snapshot-record.ts';
import { isAssessed, type Assessed, type Assessment } from './assessment.ts';
import { validFrom } from '../../model/certificate-age.ts';

/** kubeadm starts the API server within minutes after it has issued the certificates. */
const setupMs = 3_600_000;

/**
 * Evidence that a member with a leader lost its data and started a new cluster, which looks healthy. `earlier` are snapshots
 * of another cluster with the same ID, newest first.
 */
export function signsOfEmptyStart(assessments: readonly Assessment[], earlier: readonly SnapshotRecord[]): string[] {
	const led = assessments.filter(isAssessed).filter(({ hasLeader }) => hasLeader === true);
	const [sign] = led.flatMap(each => [...behindSnapshot(each, earlier), ...newerThanNode(each)]);
	return sign === undefined ? [] : [sign, t('etcd may have lost its data and started empty.')];
}

function behindSnapshot({ host, disk }: Assessed, earlier: readonly SnapshotRecord[]): string[] {
	const revision = disk?.database?.revision ?? Infinity;
	return earlier
		.filter(snapshot => snapshot.revision > revision)
		.map(snapshot =>
			t(
				'{0} is at revision {1}, but the snapshot {2} of this cluster ID has revision {3}.',
				host.name,
				revision,
				snapshot.path,
				snapshot.revision,
			),
		);
}

function newerThanNode({ host, disk, look, certificates }: Assessed): string[] {
	const createdAt = disk?.database?.createdAt;
	const [serverFile] = look ? tlsFilesOf(look, ['cert-file']) : [];
	// Only the first certificate in the file is that of the server: a CA can be older than any cluster.
	return certificates
		.filter(({ path }) => path === serverFile)
		.slice(0, 1)
		.flatMap(each =>
			createdAt !== undefined && 'certificate' in each && Date.parse(createdAt) - validFrom(each.certificate) > setupMs
				? [
						t(
							'The Kubernetes data on {0} begins at {1}, but its etcd certificate is from {2}.',
							host.name,
							createdAt,
							each.certificate.notBefore,
						),
					]
				: [],
		);
}
